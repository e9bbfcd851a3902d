import { setImmediate as nextTurn, setTimeout as wait } from 'node:timers/promises';
import type { EtcdClient } from '@quorate/client';
import { type DetachedState, openDetachedState } from '@quorate/member/internal';
import { NodeClock, NodeDisk, NodeRandom } from '@quorate/node-ports';
import { DiskError } from '@quorate/ports';
import { type Entry, mainOf, revisionKey } from '@quorate/protocol';
import { exponentialBackoffMs, patientHashMs, readCompactMarks, unlessAborted } from '@quorate/protocol/internal';
import { Sharing } from '@quorate/sharing';
import type { SnapshotPosition } from '@quorate/wal';
import { committedEntries } from '@quorate/wal/internal';
import { compareRecords, compareTables, type Difference, readTables, shortTtlOf } from './differences.ts';
import { type Position, type Reading, readEtcd } from './etcd-files.ts';
import type { Progress, Report } from './report.ts';
import type { ScratchFolder } from './scratch-folder.ts';
import { type OnUnsafeWrite, UnsafeWriteFinder } from './unsafe-write-finder.ts';

/** In milliseconds: how often etcd's database is read, and how often leases, users and roles are compared. */
const pollMs = 200;
const tablesMs = 10_000;
/** For how long the log may lack entries that the database has, in milliseconds. */
const logLagMsMax = 5000;
/** How long to wait at the end for etcd to commit its last writes, in milliseconds. It usually takes 100. */
const commitMsMax = 1500;
/** etcd can commit in the middle of an entry, so what that could explain must be seen this many times in a row. */
const sightingsMin = 5;

/** What all followers of one run share. */
export interface Run {
  readonly client: EtcdClient;
  readonly endpoint: string;
  readonly databasePath: string;
  readonly walDirectory: string;
  readonly scratch: ScratchFolder;
  readonly intervalMs: number;
  readonly memoryBytesMax: number;
  readonly report: Report;
  readonly progress: Progress;
  /** Asks for a last comparison. */
  readonly stopping: AbortSignal;
  /** Ends everything at once. */
  readonly ended: AbortSignal;
  /** When the next hash is due, by `performance.now()`. */
  hashDueMs: number;
  /** Rejects unless the member responds, owns the files and runs etcd. */
  readonly checkMember: () => Promise<{ readonly dbSize: number; readonly hasLeader: boolean }>;
  readonly giveUp: (reason: string) => void;
  readonly say: (line: string) => void;
  readonly onCompared: (index: number) => void;
  readonly onUnsafeWrite: OnUnsafeWrite;
}

export class DifferenceError extends Error {
  readonly difference: Difference;

  constructor(difference: Difference) {
    super(difference.what);
    this.difference = difference;
  }
}

const disk = new NodeDisk();

/**
 * Applies etcd's log to a snapshot, in steps. Each step ends at the entry where etcd's database stands, so that both
 * must then hold the same. Methods reject with a DifferenceError, or with another error if they have lost the thread.
 */
export class Follower {
  readonly #run: Run;
  readonly #own: DetachedState;
  readonly #finder: UnsafeWriteFinder;
  readonly #log: AsyncGenerator<Entry[], void>;
  readonly #askedTtls = new Set<number>();
  #target: SnapshotPosition = { index: 0, term: 0 };
  /** Committed entries that were read, and lie beyond the target. */
  #unapplied: Entry[] = [];
  /** Up to here, the stored versions of keys are compared. */
  #revision: number;
  #tablesDueMs = 0;
  #doubt: { readonly difference: Difference; sightings: number } | undefined;
  /** What differed in the last reading of the tables. */
  #inTables: string | undefined;
  #isHashing = false;
  #isClosed = false;
  #hashFailures = 0;
  #comparedIndex = 0;
  #differingHash: Difference | undefined;

  private constructor(run: Run, own: DetachedState) {
    const { consistentIndex, store } = own.state;
    this.#run = run;
    this.#own = own;
    this.#finder = new UnsafeWriteFinder(own, run.onUnsafeWrite);
    this.#log = committedEntries(disk, run.walDirectory, consistentIndex.index + 1, () => this.#target);
    this.#revision = store.revision;
    run.progress.index = consistentIndex.index;
  }

  /** Opens the snapshot in the scratch folder. */
  static async open(run: Run): Promise<Follower> {
    const clock = new NodeClock();
    const opening = openDetachedState(run.scratch.databasePath, {
      clock,
      disk,
      random: new NodeRandom(),
      sharing: new Sharing({ clock, processBytes: run.memoryBytesMax }),
      fail: (error) => run.giveUp(`cannot write the scratch database: ${(error as Error).message}`),
      onRequest(logged, index, error) {
        if (logged.kind === 'leaseGrant') follower.#askedTtls.add(shortTtlOf(logged.request.ttl));
        follower.#finder.request(logged, index, error);
      },
      onMemberChanged: ({ kind }, { isLearner }) => kind === 'add' && isLearner && follower.#finder.learner(),
    });
    const follower: Follower = new Follower(run, await unlessAborted(opening, run.ended));
    return follower;
  }

  /** Follows until the run is stopped, and then until all that etcd had applied by then is compared. */
  follow(): Promise<void> {
    return this.#follow().catch((error: unknown) => {
      // A hash that differs counts even if the key can no longer be found.
      throw this.#differingHash && !(error instanceof DifferenceError)
        ? new DifferenceError(this.#differingHash)
        : error;
    });
  }

  async #follow(): Promise<void> {
    const { client, endpoint, stopping, ended, progress } = this.#run;
    while (!stopping.aborted) await this.#step();
    progress.doing = 'Comparing for the last time';
    const { raftAppliedIndex: index, raftTerm: term } = await client.maintenance.status({ endpoint, signal: ended });
    const untilMs = performance.now() + commitMsMax;
    do await this.#step();
    while (progress.index < index && performance.now() < untilMs);
    const lastIndex = progress.index;
    // Also without new entries, which a member that is cut off does not get.
    [this.#hashFailures, this.#comparedIndex] = [0, -1];
    while (this.#comparedIndex < lastIndex || this.#doubt || this.#differingHash) {
      if (this.#hashFailures === 0) this.#run.hashDueMs = 0;
      await this.#step();
    }
    // Entries that etcd has refused reach its database only with a later write.
    const { store } = this.#own.state;
    await this.#applyUpTo({ index, term });
    const { revision = store.revision } = (await client.maintenance.status({ endpoint, signal: ended })).header ?? {};
    if (revision >= store.revision) return;
    const difference = await this.#compareRecords(store.revision);
    if (difference) throw new DifferenceError(difference);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#log.return();
    await this.#own.state.close();
  }

  async #step(): Promise<void> {
    const run = this.#run;
    const { state } = this.#own;
    const startMs = performance.now();
    const isHashDue = !this.#isHashing && !this.#differingHash && startMs >= run.hashDueMs;
    const needsTables = isHashDue || this.#doubt !== undefined || startMs >= this.#tablesDueMs;
    const { position, value, isCertain } = await readEtcd(
      disk,
      run.databasePath,
      (etcd) => needsTables && readTables(etcd),
    );
    if (position.index < state.consistentIndex.index) throw new Error("etcd's database has gone back");
    run.progress.etcdIndex = position.index;
    await this.#applyUpTo(position);
    const { revision } = state.store;
    if (this.#differingHash) {
      const difference = await this.#compareRecords(revision, true);
      throw new DifferenceError(difference ?? this.#differingHash);
    }
    const inRecords = await this.#compareRecords(Math.max(revision, position.revision));
    if (inRecords && inRecords.revision <= Math.min(revision, position.revision)) throw new DifferenceError(inRecords);
    const inTables = value && compareTables(value, readTables(state.backend), this.#askedTtls);
    // Under load, no reading of many leases ends before etcd's next commit. A torn one does not repeat itself.
    const isRepeated = inTables === this.#inTables;
    if (value) this.#inTables = inTables || undefined;
    const what = this.#compareRevisions(position) ?? ((isCertain || isRepeated) && inTables);
    const difference = inRecords ?? (what ? { what, revision } : undefined);
    if (difference) {
      this.#doubt ??= { difference, sightings: 0 };
      if (++this.#doubt.sightings >= sightingsMin) throw new DifferenceError(this.#doubt.difference);
    } else if (value && !inTables) {
      this.#doubt = undefined;
      this.#tablesDueMs = startMs + tablesMs;
      // It gives up if Quorate has taken over the files.
      run.checkMember().catch(() => {});
      const { scheduled, finished } = readCompactMarks(state.backend);
      if (isHashDue && !position.isCompacting && scheduled === finished) void this.#compareHashes(position);
    }
    await wait(Math.max(0, startMs + pollMs - performance.now()), undefined, { signal: run.ended });
  }

  async #applyUpTo(target: SnapshotPosition): Promise<void> {
    const { state, applier } = this.#own;
    const { ended, progress, giveUp } = this.#run;
    this.#target = target;
    for (let readMs = performance.now(); state.consistentIndex.index < target.index; ended.throwIfAborted()) {
      if (this.#unapplied.length === 0) {
        const { done, value } = await this.#log.next();
        if (done || (value.length === 0 && performance.now() - readMs > logLagMsMax)) {
          throw new Error(
            `etcd's log lacks entry ${progress.index + 1}, as after a purge or a snapshot from the leader`,
          );
        }
        if (value.length === 0) await wait(pollMs);
        this.#unapplied = value;
      }
      const entries = this.#unapplied.splice(0, target.index - state.consistentIndex.index);
      if (entries.length === 0) continue;
      for (let room = state.roomForChanges(); room; room = state.roomForChanges()) await room;
      try {
        for (const entry of entries) this.#finder.entry(entry);
        while (!applier.apply(entries)) await nextTurn();
      } catch (error) {
        if (error instanceof DiskError) giveUp(error.message);
        ended.throwIfAborted();
        const what = `Quorate cannot apply entry ${state.consistentIndex.index + 1}: ${(error as Error).message}`;
        throw new DifferenceError({ what, revision: state.store.revision });
      }
      progress.index = state.consistentIndex.index;
      readMs = performance.now();
    }
  }

  #compareRevisions({ revision, compacted }: Position): string | undefined {
    const { store } = this.#own.state;
    if (revision !== store.revision) return `etcd is at revision ${revision} after the same entries`;
    return compacted === Math.max(0, store.compactRevision) ? undefined : `etcd is compacted to ${compacted}`;
  }

  /** Compares the revisions since the last call. `isWhole`: all, and what both have kept of compacted ones. */
  async #compareRecords(to: number, isWhole = false): Promise<Difference | undefined> {
    const { backend, store } = this.#own.state;
    const { databasePath, ended, report } = this.#run;
    for (let from = revisionKey(isWhole ? 0 : this.#revision + 1, 0); mainOf(from) <= to; ended.throwIfAborted()) {
      let skipped = 0;
      const { value, isCertain }: Reading<ReturnType<typeof compareRecords>> = await readEtcd(
        disk,
        databasePath,
        (etcd, position) => {
          const compacted = Math.max(position.compacted, store.compactRevision);
          const isSwept = isWhole && !position.isCompacting && readCompactMarks(backend).finished === compacted;
          skipped = isSwept ? 0 : Math.max(0, Math.min(compacted, to) + 1 - mainOf(from));
          return compareRecords(etcd, backend, { from: skipped ? revisionKey(compacted + 1, 0) : from, to, compacted });
        },
      );
      if (value && 'what' in value) {
        if (isCertain) return value;
        continue;
      }
      if (!isWhole) report.compactedRevisions += skipped;
      from = value ?? revisionKey(to + 1, 0);
      this.#revision = Math.max(this.#revision, mainOf(from) - 1);
    }
    return undefined;
  }

  /** Entries are applied meanwhile, or else etcd might purge them first. */
  async #compareHashes({ index, revision, compacted }: Position): Promise<void> {
    const run = this.#run;
    const { client, endpoint, ended: signal, intervalMs } = run;
    const { store } = this.#own.state;
    // For the revision of a compaction, a member may return the hash that it took then, which follows other rules.
    const asked = revision > compacted && store.keyCount > 0 ? revision : 0;
    this.#isHashing = true;
    try {
      const [theirs, ours] = await Promise.all([
        client.maintenance.hashKv(asked, { endpoint, signal, timeoutMs: patientHashMs }),
        store.hashKv(asked),
      ]);
      const isSame =
        theirs.compactRevision === ours.compactRevision && (asked || theirs.header?.revision) === ours.hashRevision;
      if (!isSame) throw new Error('etcd has moved on meanwhile');
      if (theirs.hash !== ours.hash) this.#differingHash = { what: 'the hashes of the keys differ', revision };
      else if (await this.#awaitLeader()) run.onCompared(index);
      [this.#hashFailures, this.#comparedIndex] = [0, index];
      run.hashDueMs = performance.now() + intervalMs;
    } catch (error) {
      run.hashDueMs = performance.now() + exponentialBackoffMs(++this.#hashFailures, pollMs, intervalMs);
      if (!this.#isClosed) run.say(`The comparison is put off: ${(error as Error).message}`);
    } finally {
      this.#isHashing = false;
    }
  }

  /** A member that is cut off answers for an old state. Resolves with false if this follower was closed first. */
  async #awaitLeader(): Promise<boolean> {
    const { checkMember, ended: signal, intervalMs, say } = this.#run;
    for (let attempt = 1; ; attempt++) {
      const problem = await checkMember().then(
        ({ hasLeader }) => (hasLeader ? undefined : 'the member has no leader'),
        (error: Error) => error.message,
      );
      if (this.#isClosed || problem === undefined) return !this.#isClosed;
      say(`The comparison is put off: ${problem}`);
      const pauseMs = exponentialBackoffMs(attempt, pollMs, Math.min(intervalMs, tablesMs));
      await wait(pauseMs, undefined, { signal, ref: false });
    }
  }
}
