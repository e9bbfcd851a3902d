import { type Clock, type Logger, Periodic, pause } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { InitialCluster } from '../../boot/join/joiner.ts';
import type { Replica } from '../../replica/replica.ts';
import { FatalMemberError } from '../../state/member-error.ts';

/** How often it looks at the members, in milliseconds. */
const roundMs = 100;

/**
 * Raft drops a change of members while another is under way, so a follower gives the leader this many election
 * timeouts.
 */
const leaderFirstElections = 3;

export interface PeerUrlUpdateOptions {
  readonly settings: {
    readonly name: string;
    readonly peerUrls: readonly string[];
    readonly initialCluster: InitialCluster;
    readonly electionMs: number;
    readonly updatesPeerUrls?: boolean | undefined;
  };
  readonly member: Replica;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Whether another member is connected, but does not respond at these URLs. */
  readonly isElsewhere: (id: bigint, urls: readonly string[]) => Promise<boolean>;
}

/**
 * `--update-peer-urls`: finds the others at the URLs in `--initial-cluster`, and stores those like `member update` once
 * there is a quorum. Until then it dials no stored URL, so that a clone of a cluster does not reach the original.
 */
export class PeerUrlUpdate {
  readonly #options: PeerUrlUpdateOptions;
  /** The members as they were stored at the start. */
  readonly #found: readonly ClusterMember[];
  /** The members that `--initial-cluster` has wrong. They store their own URLs. */
  readonly #mistypedIds = new Set<bigint>();
  /** The entries of the list that this member has applied before. */
  readonly #applied: InitialCluster['members'];
  #status: 'under way' | 'done' | 'stopped';

  /**
   * Call it before the member starts. Undefined without the flag. Rejects with a FatalMemberError if the flags do not
   * say where each member is.
   */
  static async open(options: PeerUrlUpdateOptions): Promise<PeerUrlUpdate | undefined> {
    const { databaseNotes } = options.member;
    const update = options.settings.updatesPeerUrls ? new PeerUrlUpdate(options) : undefined;
    // A list counts as applied even if there was nothing to do. A start without the flag frees it for another use.
    const updatedTo = update ? update.#list : undefined;
    if (!update?.isUnderWay && updatedTo !== databaseNotes.notes.updatedTo) await databaseNotes.note({ updatedTo });
    return update;
  }

  private constructor(options: PeerUrlUpdateOptions) {
    this.#options = options;
    const { member, settings, logger } = options;
    this.#found = member.state.membership.list();
    this.#applied = new Map(JSON.parse(member.databaseNotes.notes.updatedTo ?? '[]'));
    // A flag that was left in place must neither stop a member, nor undo a later `member update`.
    const stored = member.state.membership.get(member.id)?.peerUrls;
    const isInPlace = this.#isApplied(settings.name) || areSame(stored ?? [], settings.peerUrls);
    const isJoining = !stored && member.databaseNotes.log.isNew;
    const isNeedless = isJoining || (isInPlace && this.#outdated(this.#wanted).length === 0);
    this.#status = isNeedless ? 'done' : 'under way';
    if (!isNeedless) {
      this.#requireComplete();
      this.#redirect();
    } else if (this.#outdated(({ name }) => settings.initialCluster.members.get(name)).length > 0) {
      logger.warn('ignoring --update-peer-urls, because members were updated after its list was applied', {
        'what-to-do': 'remove the flag; to apply the same list again, first start once without it',
      });
    }
  }

  get isUnderWay(): boolean {
    return this.#status === 'under way';
  }

  /** The names of members become known as the log is applied. */
  start(): void {
    const periodic = new Periodic(this.#options.clock);
    periodic.every(roundMs, () => (this.isUnderWay ? this.#redirect() : periodic.stop()));
  }

  stop(): void {
    this.#status = 'stopped';
  }

  /** Call it when the member has caught up. Resolves with false if it stops first. Rejects like the constructor. */
  async store(): Promise<boolean> {
    const { settings, member, clock, logger } = this.#options;
    const anyoneMs = clock.monotonicMs() + leaderFirstElections * settings.electionMs;
    while (this.isUnderWay) {
      this.#requireComplete();
      const next = this.#nextUpdate();
      if (!next) {
        await member.state.flush();
        if (this.isUnderWay) await member.databaseNotes.note({ updatedTo: this.#list });
        if (!this.isUnderWay) break;
        this.#status = 'done';
        member.redirectPeers();
        logger.warn('the cluster has the peer URLs of --initial-cluster', {
          'what-to-do': 'remove --update-peer-urls from this member',
        });
      } else if (
        !areSame(next.peerUrls, nowhere(next.id)) &&
        (await this.#options.isElsewhere(next.id, next.peerUrls))
      ) {
        logger.warn('a member runs, but not at its URLs in --initial-cluster', { 'peer-urls': next.peerUrls });
        this.#mistypedIds.add(next.id);
      } else if (member.leadership.isLeader || clock.monotonicMs() >= anyoneMs) {
        await member.membershipRequests.update(next.id, next.peerUrls).catch((error) => {
          logger.warn('cannot update the peer URLs of a member yet', {
            'member-id': hexId(next.id),
            error: String(error),
          });
          return pause(clock, settings.electionMs);
        });
      } else await pause(clock, roundMs);
    }
    return this.#status === 'done';
  }

  #redirect(): void {
    this.#options.member.redirectPeers((each) => this.#wanted(each) ?? []);
  }

  get #list(): string {
    return JSON.stringify([...this.#options.settings.initialCluster.members]);
  }

  #isApplied(name: string): boolean {
    const applied = this.#applied.get(name);
    return applied !== undefined && areSame(applied, this.#options.settings.initialCluster.members.get(name) ?? []);
  }

  /** An entry that was applied once does nothing more, even if others in the list have been edited since. */
  readonly #wanted = (each: ClusterMember): readonly string[] | undefined => {
    const { settings, member } = this.#options;
    const name = each.id === member.id ? settings.name : each.name;
    const isSettled = this.#isApplied(name) && !areSame(each.peerUrls, nowhere(each.id));
    return isSettled ? each.peerUrls : settings.initialCluster.members.get(name);
  };

  /**
   * A member that has never started has no name to look up. Unless its URLs are listed, they may be another cluster's.
   */
  readonly #toStore = (each: ClusterMember): readonly string[] => {
    // Each member has the last word on its own URLs, so that a typo in another one's list does not stand.
    const before = this.#found.find(({ id }) => id === each.id)?.peerUrls ?? each.peerUrls;
    const isUpdated = !areSame(each.peerUrls, before) && !areSame(each.peerUrls, nowhere(each.id));
    if ((isUpdated && each.id !== this.#options.member.id) || this.#mistypedIds.has(each.id)) return each.peerUrls;
    const listed = [...this.#options.settings.initialCluster.members];
    const known = new Set(this.#options.member.state.membership.list().map(({ name }) => name));
    const isListed = listed.some(
      ([name, urls]) => !known.has(name) && name !== this.#options.settings.name && areSame(urls, each.peerUrls),
    );
    return this.#wanted(each) ?? (isListed ? each.peerUrls : nowhere(each.id));
  };

  #outdated(urlsOf: (each: ClusterMember) => readonly string[] | undefined): ClusterMember[] {
    const members = this.#options.member.state.membership.list();
    return members.filter((each) => !areSame(urlsOf(each) ?? each.peerUrls, each.peerUrls));
  }

  /** No two members may have the same URL. So if they have swapped addresses, one steps aside first. */
  #nextUpdate(): Pick<ClusterMember, 'id' | 'peerUrls'> | undefined {
    const updates = this.#outdated(this.#toStore).map((each) => ({ id: each.id, peerUrls: this.#toStore(each) }));
    const holderOf = (update: (typeof updates)[number]) =>
      this.#options.member.state.membership
        .list()
        .find(({ id, peerUrls }) => id !== update.id && peerUrls.some((url) => update.peerUrls.includes(url)));
    const holder = updates[0] && holderOf(updates[0]);
    const aside = holder && { id: holder.id, peerUrls: nowhere(holder.id) };
    return updates.find((update) => !holderOf(update)) ?? aside;
  }

  #requireComplete(): void {
    const { settings, member } = this.#options;
    const refuse = (problem: string) => new FatalMemberError(`cannot use --update-peer-urls: ${problem}`);
    const listed = settings.initialCluster.members;
    if (!areSame(listed.get(settings.name) ?? [], settings.peerUrls)) {
      throw refuse(
        `--initial-cluster must list ${settings.name} with its --initial-advertise-peer-urls, ${settings.peerUrls}`,
      );
    }
    // A member that was added and has never started has no name.
    const others = member.state.membership.list().filter(({ id, name }) => id !== member.id && name !== '');
    const missing = others.filter(({ name }) => !listed.has(name)).map(({ name }) => name);
    if (missing.length > 0) {
      throw refuse(`--initial-cluster lacks ${missing.join(' and ')}. List every member, also one that is down`);
    }
    if (new Set([settings.name, ...others.map(({ name }) => name)]).size <= others.length) {
      throw refuse('two members have the same name. Check --name and --data-dir');
    }
    const urls = [...listed.values()].flat();
    if (new Set(urls).size < urls.length) throw refuse('--initial-cluster has a URL twice');
  }
}

function nowhere(id: bigint): string[] {
  return [`http://${hexId(id)}.invalid:2380`];
}

function areSame(some: readonly string[], others: readonly string[]): boolean {
  return some.toSorted().join() === others.toSorted().join();
}
