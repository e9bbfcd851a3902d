import type { CompactionHash } from '@quorate/mvcc-store';
import { type Clock, type Logger, pause } from '@quorate/ports';
import { hexId, readCompactMarks } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { RangeQuestion } from '../../replica/peers/agreement.ts';
import type { Replica } from '../../replica/replica.ts';
import { type Compared, judge, type MemberHash, type Opinion } from '../../state/hash-comparison.ts';
import { Disputes, parts, type Subject } from './disputes.ts';
import { EtcdComparison, type EtcdPeers } from './etcd-comparison.ts';

/** A busy member with a slow disk hashes at least this many bytes of its database in a millisecond. */
const hashedBytesPerMsMin = 10_000;

/** Time for the hash of a small database, in milliseconds, as in etcd. */
export const hashMsMin = 7_000;

/** Time for the hash of a database of any size, in milliseconds. */
export function hashMsMax(databaseBytes: number, msMin: number = hashMsMin): number {
  return msMin + Math.floor(databaseBytes / hashedBytesPerMsMin);
}

/** Pause before a difference in all keys is looked for a second time, in milliseconds. */
const secondLookMs = 1000;

/** How often a member is asked again that may not have applied a revision or compaction yet, and the pause before. */
const retriesMax = 7;
const retryMs = 250;

/** What the log and errors call each part of the data. */
export const namesOfParts = { keys: 'keys', users: 'users or roles', leases: 'leases', members: 'members' } as const;

export interface ComparisonOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /**
   * Gets another member's hash of its keys at a revision, through its peer URLs. Rejects if it refuses or does not
   * respond in time: within `timeoutMs` if that is given.
   */
  readonly hashOf: (urls: readonly string[], revision: number, timeoutMs?: number) => Promise<MemberHash>;
  /** If absent, no member runs etcd. */
  readonly etcd?: EtcdPeers | undefined;
  /** Whether another member responds to its peers at all. */
  readonly responds: (urls: readonly string[]) => Promise<boolean>;
}

/** One hash that is asked of all members. */
export interface Question {
  /** This member's hash. */
  readonly own: Promise<{ readonly hash: number; readonly hashRevision: number }>;
  /** Rejects if that member's hash cannot be compared with this one's. */
  readonly ask: (peer: ClusterMember) => Promise<Omit<Opinion, 'memberId'>>;
  /** Whether a member's response says nothing, given those of the others so far. */
  readonly isVoid?: (memberId: bigint) => boolean;
}

interface AllKeysOptions {
  readonly timeoutMs?: number | undefined;
  /** The current one by default. */
  readonly revision?: number;
  /** A member that is ahead of the leader differs too, and so does the leader if its own hash changes meanwhile. */
  readonly isLeader?: boolean;
  /** A member that is ahead of this one differs too, since a dispute may be about the last writes. */
  readonly endsDispute?: boolean;
  /** Waits for members that lag, but only until a majority agrees. */
  readonly needsOnlyMajority?: boolean;
  /** The operator has asked for hashes, although etcd serves nobody meanwhile. Otherwise its keys are read. */
  readonly hashesEtcd?: boolean;
}

/**
 * Compares this member with the others. If a majority differs from it, its database is reported as damaged. A
 * difference without a majority becomes a dispute.
 */
export class Comparison {
  readonly disputes: Disputes;
  /** For each half of the data, the last copied database in which it was confirmed. */
  readonly confirmed: { keys?: object; state?: object } = {};
  readonly #member: Replica;
  readonly #options: ComparisonOptions;

  constructor(member: Replica, options: ComparisonOptions) {
    this.#member = member;
    this.#options = options;
    this.disputes = new Disputes(member, options.logger);
  }

  /** Call it with the `copy` from before a comparison. It becomes an original once both halves are confirmed. */
  async confirm(half: 'keys' | 'state', copy: object | undefined): Promise<void> {
    if (copy === undefined) return;
    this.confirmed[half] = copy;
    const { keys, state } = this.confirmed;
    if (keys === copy && state === copy) await this.#member.databaseNotes.confirm(copy);
  }

  /** Compares a hash that cannot differ between healthy members. */
  async of(subject: Subject, question: Question): Promise<Compared> {
    return this.#conclude(subject, await this.#gather(question));
  }

  /** Compares the hash of a compaction. A member remembers it if it has finished that compaction since its start. */
  ofCompaction(own: CompactionHash, options: Pick<AllKeysOptions, 'timeoutMs' | 'hashesEtcd'>): Promise<Compared> {
    const question = this.#hashKvQuestion(Promise.resolve(own), own.hashRevision, options);
    return this.of(parts.keys, this.#sparingEtcd(question, own.hashRevision, options));
  }

  /**
   * Compares all keys by the members' running sums, for which nobody reads the database again. This member's sum is
   * from the file, as it was read at the start. Resolves with undefined if a member differs, or runs and gives no
   * sum: that proves nothing, and {@link ofAllKeys} must decide.
   */
  async ofSums(
    sumOf: (urls: readonly string[], question: RangeQuestion) => Promise<MemberHash>,
  ): Promise<Compared | undefined> {
    const { state, databaseNotes, id } = this.#member;
    const { store } = state;
    const { index } = state.consistentIndex;
    const { revision, compactRevision } = store;
    const { copy } = databaseNotes;
    const own = await store.hashRange({ from: 0, to: revision, floor: 0, summed: 1 });
    /** The members with which no other hash could be compared either. */
    let incomparable = 0;
    const ask = async ({ peerUrls }: ClusterMember) => {
      const response = await sumOf(peerUrls, { ...own, index, revision }).catch(async (error) => {
        if (!(await this.#options.responds(peerUrls))) incomparable++;
        throw error;
      });
      if (response.compactRevision === compactRevision) return response;
      if (response.compactRevision > compactRevision) incomparable++;
      throw new Error(`it is compacted at revision ${response.compactRevision}, and this member at ${compactRevision}`);
    };
    const compared = await this.#gather({ own: Promise.resolve({ ...own, hashRevision: revision }), ask });
    if (compared.differingIds.length > 0 || compared.errors.length > incomparable) return undefined;
    if (compared.independentIds.includes(id)) await this.confirm('keys', copy);
    return compared;
  }

  /** Compares all keys, for which every member reads its whole database. */
  async ofAllKeys(options: AllKeysOptions): Promise<Compared> {
    const { state, databaseNotes, id } = this.#member;
    const { store } = state;
    const { copy } = databaseNotes;
    let isUnsteady = false;
    const look = async () => {
      const { revision = store.revision } = options;
      // For the revision of a compaction, members that ran it would respond with the hash from before it.
      const asked = revision === store.revision && revision === store.compactRevision ? 0 : revision;
      const { finished = -1 } = readCompactMarks(store.backend);
      const own = store.hashKv(asked);
      const question = this.#sparingEtcd(this.#hashKvQuestion(own, asked, options), revision, options);
      const found = await this.#gather(question, options.needsOnlyMajority).finally(question.cancel);
      if (options.isLeader && found.suspectIds.length === 0) {
        isUnsteady = await this.#hasChanged(await own, asked, finished);
      }
      return found;
    };
    let compared = await look();
    // Nobody can say which of its two hashes is right, so this is no reason to replace its database.
    if (isUnsteady) return { ...compared, suspectIds: [id] };
    // If no key is left, etcd and earlier releases have other hashes during a compaction. So it must show twice.
    if (compared.suspectIds.length > 0) compared = await pause(this.#options.clock, secondLookMs).then(look);
    if (options.revision === undefined && compared.independentIds.includes(id)) await this.confirm('keys', copy);
    this.#conclude(parts.keys, compared);
    // An earlier revision may begin a dispute, but says too little to end one.
    if (options.revision !== undefined && !compared.suspectIds.includes(0n)) return compared;
    const { majorityIds, suspectIds, comparedIds } = compared;
    if (majorityIds.length > 0 && options.endsDispute) {
      // The keys of etcd do not show whether it has later revisions, so only its hash outvotes a silent member.
      const silentIds = state.membership.list().flatMap((peer) => (comparedIds.includes(peer.id) ? [] : peer.id));
      this.disputes.outvote([...suspectIds, ...(options.hashesEtcd ? silentIds : [])]);
    }
    await this.disputes.record(parts.keys, compared);
    return compared;
  }

  /** Hashes the same keys again. `finished` is the last compaction that was complete before the first hash. */
  async #hasChanged(first: CompactionHash, asked: number, finished: number): Promise<boolean> {
    const { store } = this.#member.state;
    const { backend } = store;
    if (store.compactRevision > finished) return false;
    const { hash, hashRevision } = await store.hashKv(asked);
    const isSame =
      backend === store.backend && store.compactRevision <= finished && hashRevision === first.hashRevision;
    return isSame && hash !== first.hash;
  }

  #hashKvQuestion(own: Promise<CompactionHash>, asked: number, options: AllKeysOptions): Question {
    const { store } = this.#member.state;
    const { clock, hashOf, responds } = this.#options;
    const ask = async (
      peer: ClusterMember,
      retries = options.needsOnlyMajority ? retriesMax : 0,
    ): Promise<MemberHash> => {
      const again = (error: unknown) =>
        retries > 0 ? pause(clock, retryMs).then(() => ask(peer, retries - 1)) : Promise.reject(error);
      const response = await hashOf(peer.peerUrls, asked, options.timeoutMs).catch((error) => ({ error }));
      if ('error' in response) return again(response.error);
      const { compactRevision, hashRevision } = await own;
      if (options.isLeader || options.endsDispute) {
        await this.#member.linearizableBarrier();
        const isAhead = response.revision > store.revision || response.compactRevision > store.compactRevision;
        if (isAhead) return { ...response, hash: -1 };
      }
      if (response.compactRevision !== compactRevision) {
        const text = `it is compacted at revision ${response.compactRevision}, and this member at ${compactRevision}`;
        if (response.compactRevision < compactRevision) return again(new Error(text));
        throw new Error(text);
      }
      if (asked === 0 && response.revision !== hashRevision) {
        throw new Error(`it is at revision ${response.revision}, and this member at ${hashRevision}`);
      }
      return response;
    };
    // A frozen member would take as long to fail as a large database takes to hash.
    const askIfAwake = async (peer: ClusterMember): Promise<MemberHash> => {
      const asking = ask(peer);
      const isAwake = await Promise.race([asking.then(() => true), responds(peer.peerUrls)]);
      return isAwake === false ? Promise.reject(new Error('it does not respond')) : asking;
    };
    return { own, ask: (peer) => (options.needsOnlyMajority ? askIfAwake(peer) : ask(peer)) };
  }

  /**
   * Reads the keys of members that run etcd instead of asking them. With the same keys, they borrow this one's hash.
   * That is void if another member has those keys too, but another hash: etcd would side with whichever of them asks.
   */
  #sparingEtcd({ own, ask }: Question, revision: number, options: AllKeysOptions): Question & { cancel?(): void } {
    const { clock, etcd: peers } = this.#options;
    const { timeoutMs = hashMsMin, hashesEtcd } = options;
    if (peers === undefined || hashesEtcd) return { own, ask };
    const { store } = this.#member.state;
    const keys = new EtcdComparison({ peers, store, clock, revision, timeoutMs, responseMsMax: hashMsMin });
    const digestOf = (peer: ClusterMember, retries: number): Promise<number | undefined> =>
      keys.digestOf(peer).catch((error: Error) => {
        const lags = retries > 0 && error.message.includes('future revision');
        return lags ? pause(clock, retryMs).then(() => digestOf(peer, retries - 1)) : Promise.reject(error);
      });
    const borrowerIds = new Set<bigint>();
    let differsInHistory = false;
    return {
      own,
      cancel: () => keys.cancel(),
      isVoid: (memberId) => differsInHistory && borrowerIds.has(memberId),
      async ask(peer) {
        if (await keys.runsEtcd(peer)) {
          const digest = await digestOf(peer, options.needsOnlyMajority ? retriesMax : 0).catch(({ message }) =>
            Promise.reject(new Error(`it runs etcd, and its keys cannot be read at its client port: ${message}`)),
          );
          if (digest === undefined) borrowerIds.add(peer.id);
          return { hash: digest ?? (await own).hash };
        }
        const response = await ask(peer);
        if (response.hash === (await own).hash || !(await keys.hasFoundEtcd())) return response;
        // Only the same kind of number can show that it forms a majority with etcd.
        const digest = await digestOf(peer, 0).catch(() => response.hash);
        differsInHistory ||= digest === undefined;
        return { ...response, hash: digest ?? response.hash };
      },
    };
  }

  async #gather({ own, ask, isVoid }: Question, needsOnlyMajority = false): Promise<Compared> {
    const { id: memberId, state, agreement } = this.#member;
    const { backend } = state.store;
    const { provenance } = agreement;
    const members = state.membership.list();
    // A member that is not in its own list awaits this only after the others have responded.
    own.catch(() => {});
    const voterIds = state.membership.voters().map(({ id }) => id);
    const responses: Opinion[] = [];
    const errors: string[] = [];
    const opinionsSoFar = async () => [
      { ...provenance, memberId, hash: (await own).hash },
      ...responses.filter((response) => !isVoid?.(response.memberId)),
    ];
    const enough = Promise.withResolvers<void>();
    const asking = members.map(async (peer) => {
      if (peer.id !== memberId) {
        await ask(peer).then(
          (response) => responses.push({ ...response, memberId: peer.id }),
          (error) => errors.push(`${hexId(peer.id)}: ${error instanceof Error ? error.message : error}`),
        );
      }
      const opinions = await opinionsSoFar();
      if (needsOnlyMajority && judge(opinions, voterIds).majorityIds.length > 0) enough.resolve();
    });
    await Promise.race([enough.promise, Promise.all(asking)]);
    const { hash, hashRevision: revision } = await own;
    const rank = (opinion: Opinion) => members.findIndex(({ id }) => id === opinion.memberId);
    const opinions = (await opinionsSoFar()).sort((a, b) => rank(a) - rank(b));
    if (backend !== state.backend || state.isReplacing)
      throw new Error('the database was replaced during the comparison');
    for (const { id } of members)
      if (isVoid?.(id)) errors.push(`${hexId(id)}: it runs etcd, and the others differ only in earlier versions`);
    const differingIds = opinions.filter((opinion) => opinion.hash !== hash).map((opinion) => opinion.memberId);
    const isUnanimous = opinions.length === members.length && differingIds.length === 0;
    return { ...judge(opinions, voterIds), revision, opinions, differingIds, isUnanimous, errors };
  }

  #conclude({ part = 'keys' }: Subject, compared: Compared): Compared {
    const { id, state } = this.#member;
    const { suspectIds, majorityIds: trustedIds, revision } = compared;
    if (suspectIds.includes(id)) {
      const others = trustedIds.map(hexId).join(' and ');
      const problem = `at revision ${revision} its ${namesOfParts[part]} differ from those of ${others}`;
      state.damage.report({ kind: 'content', problem, trustedIds });
    }
    return compared;
  }
}

/** What the log says about a difference. */
export function differenceFields({ suspectIds, opinions, revision }: Compared) {
  return {
    'suspected-member-id': suspectIds.includes(0n) ? 'unknown: no quorum agrees' : suspectIds.map(hexId).join(', '),
    revision,
    hashes: opinions.map(({ memberId, hash, isCopy }) => `${hexId(memberId)}: ${hash}${isCopy ? ' (a copy)' : ''}`),
  };
}
