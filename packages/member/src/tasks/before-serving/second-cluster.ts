import { adviceOf } from '@quorate/diagnosis/internal/conditions';
import { assert, pause } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import type { ClusterView, JoinPeers } from '../../boot/join/joiner.ts';
import type { MemberOptions } from '../../replica/member-options.ts';
import type { Replica } from '../../replica/replica.ts';
import { FatalMemberError } from '../../state/member-error.ts';

/** Time for a caller to list its members, and to show that it has a quorum, in milliseconds. */
const viewTimeoutMs = 2000;

/** Time for the members of a first cluster to call, in milliseconds. They try ten times a second. */
const callsMs = 500;
const callPauses = 10;

/** How often a copy waits for that again, because a caller has not listed its members. It may never be able to. */
const roundsMax = 10;

/** More members than any cluster has. */
const overruledMax = 32;

export interface SecondClusterOptions extends Pick<MemberOptions, 'clock' | 'dataDirectory'> {
  readonly member: Replica;
  /** Of the data that its log begins with, if that is known. */
  readonly fingerprint: string | undefined;
  readonly peers: Pick<JoinPeers, 'view' | 'catchUp'>;
  readonly onFound: (error: FatalMemberError) => void;
}

/**
 * Stops a member that is the only voter here, while a cluster with the same ids has more. Raft cannot tell it that,
 * because it ignores strangers while it leads. It shows when a member of that first cluster calls.
 *
 *     it has lost its disk        its `--initial-cluster` names only itself, and the same flags give the same ids
 *     its files are an old copy   from before the others were added
 *
 * A restore looks like an old copy. So the first cluster must have begun with the same data, and must have a quorum,
 * unless the files are known to be a copy that has served nobody yet. A removed member, and the old members after
 * `--force-new-cluster`, stop nobody.
 */
export class SecondCluster {
  readonly #options: SecondClusterOptions;
  /** What the files were at the start. The member forgets that once it has elected itself. */
  readonly #files: 'own' | 'retouched' | 'copied' | 'restored';
  #isForced = false;
  #isServing = false;
  #isUnanswered = false;
  /** Resolves with whether the caller has shown a first cluster. */
  #examination: Promise<boolean> | undefined;

  constructor(options: SecondClusterOptions) {
    this.#options = options;
    const { databaseNotes, isRestart, isRetouched } = options.member;
    const { doubt, isNew } = databaseNotes.log;
    this.#files = isNew && isRestart ? 'restored' : doubt ? 'copied' : isRetouched ? 'retouched' : 'own';
  }

  /** Rejects if the member was stopped before, unless the operator now chooses its data with `--force-new-cluster`. */
  async admit(isForced: boolean): Promise<void> {
    const { id, state, databaseNotes } = this.#options.member;
    const { firstCluster, isForced: wasForced = false, overruled } = databaseNotes.notes;
    // A leader has reached it before it elected itself. Alone, it would wait for nobody.
    const isOutdated = databaseNotes.log.name === 'outdated' && state.membership.get(id) && this.#isAlone();
    if (isOutdated && !isForced) throw this.#error(firstCluster ?? 'a leader that has more entries');
    if (firstCluster !== undefined && !isForced) throw this.#error(firstCluster);
    // After an earlier release, the first cluster shows only by calling. But a copy may be called by later members.
    this.#isForced = isForced || (wasForced && !(overruled && this.#files === 'copied'));
    if (isForced) await this.#overrule(firstCluster?.match(/[\da-f]+(?= \()/g) ?? []);
  }

  /** Only members that are known by now are excused. Those that are added later may outlive an old copy of this one. */
  #overrule(ids: readonly string[]): Promise<void> {
    const { databaseNotes } = this.#options.member;
    const overruled = [...(databaseNotes.notes.overruled ?? []), ...ids].slice(-overruledMax);
    return databaseNotes.note({ firstCluster: undefined, overruled: overruled.length > 0 ? overruled : undefined });
  }

  /** Call it last before the member serves. Gives a first cluster time to call, and resolves with false if one has. */
  async confirm(): Promise<boolean> {
    let isDue = this.#files !== 'own' && !this.#isForced && this.#isAlone();
    for (let round = 0; isDue && round < roundsMax; round++) {
      this.#isUnanswered = false;
      // A busy process reads its sockets between the pauses.
      for (let at = 0; at < callPauses; at++) await pause(this.#options.clock, callsMs / callPauses);
      isDue = !(await this.#examination) && this.#isUnanswered && this.#files === 'copied';
    }
    this.#isServing = !(await this.#examination);
    const { databaseNotes, hasFailed } = this.#options.member;
    assert(
      !this.#isServing || hasFailed || !databaseNotes.notes.firstCluster,
      'one cluster per id: a second one stops',
    );
    return this.#isServing;
  }

  /** Call it when a sender that is no member here says that it belongs to this cluster. */
  calledBy(id: bigint, urls: readonly string[]): void {
    if (this.#examination || !this.#mayBeSecondTo(id)) return;
    if (this.#isForced) return void this.#overrule([hexId(id)]).catch(() => {});
    this.#examination = this.#examine(id, urls)
      .catch(() => false)
      .then((isFound) => {
        // A real member calls again.
        if (!isFound) this.#examination = undefined;
        return isFound;
      });
  }

  async #examine(callerId: bigint, urls: readonly string[]): Promise<boolean> {
    const { member, peers, onFound } = this.#options;
    const view = await peers.view(urls, viewTimeoutMs).catch(() => undefined);
    this.#isUnanswered ||= view === undefined;
    if (view === undefined || view === 'founding' || view.clusterId !== member.clusterId) return false;
    if (![callerId, member.id].every((id) => view.members.some((listed) => listed.id === id))) return false;
    // Such a cluster was given up, and has grown since.
    if (view.members.some(({ id }) => this.#isOverruled(id) || member.state.membership.isRemoved(id))) return false;
    if (!this.#hasFoundedAgain()) {
      if (!this.#hasSameOrigin(view)) return false;
      if (this.#files !== 'copied' || this.#isServing) await peers.catchUp(urls, viewTimeoutMs);
    }
    // After a restart, the entry that has added the caller may not be applied yet.
    await member.linearizableBarrier();
    if (!this.#mayBeSecondTo(callerId)) return false;
    const others = view.members.filter(({ id }) => id !== member.id);
    const firstCluster = others.map(({ id, peerUrls }) => `${hexId(id)} (${peerUrls.join(',')})`).join(' and ');
    // A restore that nobody has written to may start again once the old members are stopped.
    const isUnused = this.#files === 'restored' && !this.#isServing;
    await member.databaseNotes.note(isUnused ? {} : { firstCluster }).finally(() => onFound(this.#error(firstCluster)));
    return true;
  }

  #isAlone(): boolean {
    const { id, state } = this.#options.member;
    return state.membership.voters().every((voter) => voter.id === id);
  }

  #mayBeSecondTo(callerId: bigint): boolean {
    const { membership } = this.#options.member.state;
    return (
      this.#isAlone() && !membership.get(callerId) && !membership.isRemoved(callerId) && !this.#isOverruled(callerId)
    );
  }

  #isOverruled(id: bigint): boolean {
    return this.#options.member.databaseNotes.notes.overruled?.includes(hexId(id)) === true;
  }

  #hasFoundedAgain(): boolean {
    const { state, beganEmpty } = this.#options.member;
    return beganEmpty && state.membership.list().length + state.membership.removedIds().length <= 1;
  }

  /** etcd announces no fingerprint, and a restore by etcdutl has none. */
  #hasSameOrigin({ fingerprint: theirs }: ClusterView): boolean {
    const own = this.#options.fingerprint;
    return own === theirs || (this.#files === 'copied' && (own === undefined || theirs === undefined));
  }

  #error(firstCluster: string): FatalMemberError {
    const { member, dataDirectory } = this.#options;
    return new FatalMemberError(
      `this member has founded a second cluster with the id ${hexId(member.clusterId)}: it started without data or on ` +
        `an old copy in ${dataDirectory}, but is a member of a cluster with ${firstCluster}. ` +
        adviceOf({ key: 'two-clusters/founder', member: 'this member', id: hexId(member.id) }),
    );
  }
}
