import { AlarmType } from '@quorate/protocol';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { bootMember } from '../boot/boot-member.ts';
import type { BootedMember } from '../boot/open-state.ts';
import { Lifecycle, type MemberEnd } from '../replica/lifecycle.ts';
import type { MemberOptions } from '../replica/member-options.ts';
import { Replica } from '../replica/replica.ts';
import { type ReplicaParts, replicaParts } from '../replica/replica-parts.ts';
import { MemberError } from '../state/member-error.ts';
import { MemberMeasures } from '../state/member-measures.ts';
import type { AuthOptions } from '../state/state-options.ts';
import { DamageResponse } from '../tasks/repair/damage-response.ts';
import { Scrubber } from '../tasks/repair/scrubber.ts';
import { Replacements } from '../tasks/replacement/replacements.ts';
import { SelfPromotion } from '../tasks/replacement/self-promotion.ts';

/** What a program passes to open a member. One that serves no users and reads no measures can leave those out. */
export type GivenMemberOptions = Omit<MemberOptions, 'auth' | 'measures'> &
  Partial<Pick<MemberOptions, 'auth' | 'measures'>>;

function refuse(): never {
  throw new Error('this member was opened without the option `auth`, so it cannot handle passwords');
}

const withoutPasswords: AuthOptions = {
  tokens: { simpleTtlMs: 300_000 },
  passwords: { hash: async () => refuse(), matches: async () => refuse(), hashNow: refuse },
  passwordChecksMax: 1,
};

/**
 * A member of the cluster: raft, its log on disk and the replicated state. Clock, disk and network are passed in, so
 * that it can be simulated.
 */
export class Member extends Replica {
  readonly replacements: Replacements;

  private constructor(options: MemberOptions, booted: BootedMember, parts: ReplicaParts, lifecycle: Lifecycle) {
    super(options, booted, parts, lifecycle);
    const { clock, disk, logger, electionMs, repair, scrubBytesPerSecond } = options;
    const { basics, loop, snapshots, support, barrier, propose, isReachable } = parts;
    const { membership, damage, alarms } = booted.state;
    const changing = { ...basics, membership, barrier, propose };
    const countConnected = (members: readonly ClusterMember[]) => parts.membershipRequests.countConnected(members);
    this.replacements = new Replacements({
      ...changing,
      learnersMax: options.learnersMax,
      possibleEtcds35: () => support.possibleEtcds35(),
      isReachable,
      isDamaged: () => damage.found !== undefined,
      isCorrupt: (id) => alarms.isRaised(id, AlarmType.Corrupt),
      mayBeRight: (id) => this.agreement.mayBeRight(id),
      countConnected,
    });
    const isHealthy = () => loop.logStalledMs < electionMs && damage.found === undefined;
    const declareUnfit = (reason: string) => this.declareUnfitToLead(reason);
    const damageResponse = new DamageResponse(
      { clock, disk, logger, electionMs, repair },
      {
        booted,
        snapshots,
        declareUnfit,
        countConnected,
        isRedirected: () => parts.peers.isRedirected,
        onEnd: lifecycle.end,
      },
    );
    const scrubber = scrubBytesPerSecond ? new Scrubber(booted.state, clock, logger, scrubBytesPerSecond) : undefined;
    lifecycle.runTasks('started', {
      damageResponse,
      scrubber,
      selfPromotion: new SelfPromotion({ ...changing, isHealthy }),
    });
  }

  /**
   * Opens or creates a member's files. Nothing runs until `start` is called. Rejects with a FatalMemberError or the
   * error of a damaged file.
   *
   * `onEnd` is called at most once, when the member cannot continue or was removed from the cluster. Call `stop` then.
   */
  static async open(given: GivenMemberOptions, onEnd: (end: MemberEnd) => void): Promise<Member> {
    const { auth = withoutPasswords, measures = new MemberMeasures() } = given;
    // A repair opens the member again, which would force another new cluster.
    const options = { ...given, auth, measures, repair: given.forceNewCluster ? undefined : given.repair };
    const lifecycle = new Lifecycle(onEnd, options.repair !== undefined);
    // The state may call before its replica exists.
    let parts: ReplicaParts | undefined;
    const booted = await bootMember(options, {
      fail: lifecycle.fail,
      writeAhead: () => parts?.loop.writeAhead(parts.state.consistentIndex.index),
      expired: (leaseIds) => parts?.leases.expired(leaseIds),
      checkpoint: (times) => parts?.leaseProposals.checkpoint(times) ?? Promise.reject(new MemberError('not-leader')),
      usesCheckpoints: () => parts?.leaseProposals.usesCheckpoints ?? false,
    });
    parts = replicaParts(options, booted, lifecycle);
    const member = new Member(options, booted, parts, lifecycle);
    try {
      // Only the count would be missing. A repair reads the file again.
      if (options.repair) await booted.recovery.countRepairs().catch(() => {});
      await booted.recovery.follow(booted);
      await parts.positions.load();
    } catch (error) {
      await Promise.allSettled([booted.log.wal.close(), booted.state.close()]);
      throw error;
    }
    return member;
  }
}
