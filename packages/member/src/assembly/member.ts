import { AlarmType } from '@quorate/protocol';
import { bootMember } from '../boot/boot-member.ts';
import type { BootedMember } from '../boot/open-state.ts';
import { Lifecycle, type MemberEnd, type Task } from '../replica/lifecycle.ts';
import type { MemberOptions } from '../replica/member-options.ts';
import { Replica } from '../replica/replica.ts';
import { type ReplicaParts, replicaParts } from '../replica/replica-parts.ts';
import { hasRun } from '../state/cluster/successor.ts';
import { MemberError } from '../state/member-error.ts';
import type { PeerUrlUpdate } from '../tasks/before-serving/peer-url-update.ts';
import { DamageResponse } from '../tasks/repair/damage-response.ts';
import { Scrubber } from '../tasks/repair/scrubber.ts';
import { Replacements } from '../tasks/replacement/replacements.ts';
import { SelfPromotion } from '../tasks/replacement/self-promotion.ts';

/** The tasks that need more of the machine than a member's options give. Undefined where one does not run. */
export interface MachineTasks
  extends Record<
    'corruption' | 'backups' | 'origin' | 'autoCompactor' | 'autoDefragmenter' | 'dataFiles',
    Task | undefined
  > {
  readonly urlUpdate: PeerUrlUpdate | undefined;
}

/** A member of the cluster: a replica, and the tasks that keep it whole. `runMember` opens, starts and stops it. */
export class Member extends Replica {
  readonly replacements: Replacements;

  private constructor(options: MemberOptions, booted: BootedMember, parts: ReplicaParts, lifecycle: Lifecycle) {
    super(options, booted, parts, lifecycle);
    const { basics, support, barrier, propose, isReachable } = parts;
    const { membership, damage, alarms } = booted.state;
    this.replacements = new Replacements({
      ...basics,
      membership,
      barrier,
      propose,
      learnersMax: options.learnersMax,
      possibleEtcds35: () => support.possibleEtcds35(),
      isReachable,
      isDamaged: () => damage.found !== undefined,
      isCorrupt: (id) => alarms.isRaised(id, AlarmType.Corrupt),
      mayBeRight: (id) => this.agreement.mayBeRight(id),
      countConnected: (members) => this.membershipRequests.countConnected(members),
    });
  }

  /**
   * Opens or creates a member's files. Nothing runs until `start` is called. Rejects with a FatalMemberError or the
   * error of a damaged file.
   *
   * `onEnd` is called at most once, when the member cannot continue or was removed from the cluster. Call `stop` then.
   */
  static async open(options: MemberOptions, onEnd: (end: MemberEnd) => void): Promise<Member> {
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

  /** Starts raft. This is the one list of all background tasks, with the status from which each runs. */
  start(tasks: MachineTasks): void {
    const { options, booted, parts, lifecycle, state } = this;
    const { clock, logger, electionMs, scrubBytesPerSecond } = options;
    const { basics, loop, barrier, propose } = parts;
    const { membership, damage } = state;
    const damageResponse = new DamageResponse(options, {
      booted,
      snapshots: parts.snapshots,
      declareUnfit: (reason) => this.declareUnfitToLead(reason),
      countConnected: (members) => this.membershipRequests.countConnected(members),
      isRedirected: () => parts.peers.isRedirected,
      onEnd: lifecycle.end,
    });
    const isHealthy = () => loop.logStalledMs < electionMs && damage.found === undefined;
    // Comparisons and backups ask the others at their stored URLs.
    const withStoredUrls = tasks.urlUpdate?.isUnderWay ? 'serving' : 'started';
    // Until a member has served, its data may be refused, or its revision raised.
    const hasServed = membership.list().some((each) => each.id === this.id && hasRun(each));
    lifecycle.schedule({
      version: ['started', parts.version],
      positions: ['started', parts.positions],
      roles: ['published', { start: () => parts.roles.start(() => lifecycle.isAt('stopped')) }],
      damageResponse: ['started', damageResponse],
      scrubber: ['started', scrubBytesPerSecond ? new Scrubber(state, clock, logger, scrubBytesPerSecond) : undefined],
      selfPromotion: ['started', new SelfPromotion({ ...basics, membership, barrier, propose, isHealthy })],
      corruption: [withStoredUrls, tasks.corruption],
      backups: [hasServed ? withStoredUrls : 'serving', tasks.backups],
      origin: ['started', tasks.origin],
      urlUpdate: ['started', tasks.urlUpdate],
      autoCompactor: ['started', tasks.autoCompactor],
      autoDefragmenter: ['started', tasks.autoDefragmenter],
      dataFiles: ['started', tasks.dataFiles],
    });
    this.startRaft();
  }
}
