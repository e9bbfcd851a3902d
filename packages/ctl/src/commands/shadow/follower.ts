import { setTimeout as wait } from 'node:timers/promises';
import { exponentialBackoffMs } from '@quorate/ports';
import { mainOf, readCompactMarks, revisionKey } from '@quorate/protocol/conventions';
import { type ComparedRecords, compareRecords, type Difference, DifferenceError } from './differences.ts';
import { type Position, type Read, readEtcd } from './etcd-files.ts';
import { statusMsMax } from './find-member.ts';
import { forceCommit } from './force-commit.ts';
import { compareMembers, readMembers } from './members.ts';
import type { Replay } from './replay.ts';
import { sentenceOf } from './report.ts';
import type { Run } from './run.ts';
import { compareRows, readRows, type Table, tableNames } from './tables.ts';

/** In milliseconds: how often etcd's database is read, and how often leases, users, roles and members are compared. */
const pollMs = 200;
const tablesMs = 10_000;
/** How long to wait at the end for etcd to commit its last writes, in milliseconds. It usually takes 100. */
const commitMsMax = 1500;
/** etcd can commit in the middle of an entry, so what that could explain must be seen this many times in a row. */
const sightingsMin = 5;
/** What one reading takes in, so that it usually ends before etcd's next commit. */
const readingBytesMax = 2 * 1024 ** 2;
const readingRowsMax = 1000;

/**
 * Compares a replay with etcd's database, in steps. Each step applies the log up to the entry where that database
 * stands, so that both must then hold the same. All is read from etcd's files, for which etcd does no work. Methods
 * reject with a DifferenceError, or with another error if they have lost the thread.
 */
export class Follower {
  readonly #run: Run;
  readonly #own: Replay;
  /** Up to here, the stored versions of keys are compared. */
  #revision: number;
  /** Up to here, by `performance.now()`, the report has the time that this follower has watched. */
  #countedMs = performance.now();
  #tablesDueMs = 0;
  #skipsMembers = false;

  constructor(run: Run, own: Replay) {
    this.#run = run;
    this.#own = own;
    this.#revision = own.state.store.revision;
  }

  /** Follows until the run is stopped, and then until all that etcd had applied by then is compared. */
  async follow(): Promise<void> {
    const { stopping, intervalMs } = this.#run;
    for (let [dueMs, attempts, sinceMs] = [0, 0, 0]; !stopping.aborted; await this.#pause(pollMs)) {
      await this.#keepUp();
      if (performance.now() < dueMs) continue;
      if (attempts === 0) {
        sinceMs = performance.now();
        if (!(await this.#compareAll(stopping))) break;
      }
      attempts = (await this.#confirm(sinceMs)) ? 0 : attempts + 1;
      dueMs = performance.now() + (attempts === 0 ? intervalMs : this.#backoffMs(attempts));
    }
    await this.#finish();
  }

  async #finish(): Promise<void> {
    const { client, endpoint, ended: signal, progress, report } = this.#run;
    const { store } = this.#own.state;
    const ask = () => client.maintenance.status({ endpoint, signal, timeoutMs: statusMsMax });
    progress.doing = 'Comparing for the last time';
    for (let attempt = 1; ; await this.#pause(this.#backoffMs(attempt++))) {
      const sinceMs = performance.now();
      const status = await ask().catch((error: Error) => this.#putOff(error.message));
      const untilMs = performance.now() + commitMsMax;
      await this.#step(() => {});
      while (status && progress.index < status.raftAppliedIndex && performance.now() < untilMs) {
        await this.#pause(pollMs);
        await this.#step(() => {});
      }
      if (status && progress.index < status.raftAppliedIndex) {
        await forceCommit(this.#run).catch(() => {});
        await this.#step(() => {});
      }
      // Also while etcd is down, so that the next run need not count these entries as not covered.
      if (attempt === 1 || report.index < progress.index) await this.#compareAll();
      if (!status || !(await this.#confirm(sinceMs))) continue;
      // Entries that etcd has refused reach its database only with a later write.
      await this.#own.applyUpTo({ index: status.raftAppliedIndex, term: status.raftTerm });
      const { revision = store.revision } = (await ask()).header ?? {};
      const difference = revision < store.revision && (await this.#compareNewRecords(store.revision));
      if (difference) throw new DifferenceError(difference);
      return;
    }
  }

  /** Compares the new records, and the tables if they are due. */
  async #keepUp(): Promise<void> {
    await this.#step(() => {});
    if (performance.now() < this.#tablesDueMs) return;
    // It gives up if Quorate has taken over the files.
    this.#run.checkMember().catch(() => {});
    await this.#compareTables();
  }

  /** Resolves with what was read of etcd's database, once the replay is at the same entry and has the same keys. */
  async #step<Value>(read: Read<Value>): Promise<Value> {
    const { state } = this.#own;
    for (let sightings = 1; ; sightings++) {
      const { position, value } = await readEtcd(this.#run, read);
      if (position.index < state.consistentIndex.index) throw new Error("etcd's database has gone back");
      this.#run.progress.etcdIndex = position.index;
      await this.#own.applyUpTo(position);
      const { revision } = state.store;
      const inRecords = await this.#compareNewRecords(Math.max(revision, position.revision));
      const what = this.#compareRevisions(position);
      const difference = inRecords ?? (what && { what, revision });
      if (!difference) return value;
      const isFinal = inRecords && inRecords.revision <= Math.min(revision, position.revision);
      if (isFinal || sightings === sightingsMin) throw new DifferenceError(difference);
      await this.#pause(pollMs);
    }
  }

  #compareRevisions({ revision, compacted }: Position): string | undefined {
    const { store } = this.#own.state;
    if (revision !== store.revision) return `etcd is at revision ${revision} after the same entries`;
    return compacted === Math.max(0, store.compactRevision) ? undefined : `etcd is compacted to ${compacted}`;
  }

  /** Compares the revisions since the last call, unless they are compacted. */
  async #compareNewRecords(to: number): Promise<Difference | undefined> {
    const { state } = this.#own;
    for (let from = revisionKey(this.#revision + 1, 0); mainOf(from) <= to;) {
      const { value } = await readEtcd(this.#run, (etcd, position, share) => {
        const compacted = Math.max(position.compacted, state.store.compactRevision);
        const skipped = Math.max(0, Math.min(compacted, to) + 1 - mainOf(from));
        const start = skipped ? revisionKey(compacted + 1, 0) : from;
        const bytesMax = share * readingBytesMax;
        return { skipped, ...compareRecords(etcd, state, { from: start, to, compacted, bytesMax }) };
      });
      if (value.difference) return value.difference;
      this.#run.report.compactedRevisions += value.skipped;
      from = value.next ?? revisionKey(to + 1, 0);
      this.#revision = Math.max(this.#revision, mainOf(from) - 1);
    }
    return undefined;
  }

  /**
   * Compares all tables and records, and then counts the entries up to its beginning as covered. Entries are applied
   * meanwhile, or else etcd might purge them first. With `stopping`, it rests half the time, and may end early: then
   * it resolves with false.
   */
  async #compareAll(stopping?: AbortSignal): Promise<boolean> {
    const { report, progress, scratch } = this.#run;
    const { state } = this.#own;
    const [{ index }, to] = [progress, state.store.revision];
    await this.#compareTables();
    for (let from: Uint8Array | undefined = revisionKey(0, 0); from !== undefined; await this.#keepUp()) {
      if (stopping?.aborted) return false;
      const start: Uint8Array = from;
      const startMs = performance.now();
      const { value }: { value: ComparedRecords | undefined } = await readEtcd(
        this.#run,
        (etcd, { compacted, isCompacting }, share) => {
          const { scheduled = 0, finished = 0 } = readCompactMarks(state.backend);
          const isSwept = !isCompacting && scheduled <= finished && finished === compacted;
          if (!isSwept && mainOf(start) <= Math.max(compacted, state.store.compactRevision)) return undefined;
          return compareRecords(etcd, state, { from: start, to, compacted, bytesMax: share * readingBytesMax });
        },
      );
      if (value?.difference) throw new DifferenceError(value.difference);
      if (value) from = value.next;
      if (!value || stopping) await this.#pause(value ? performance.now() - startMs : pollMs);
    }
    report.entries += index - report.index;
    report.index = index;
    scratch.save(report);
    return true;
  }

  /** A few rows at a time, each at the entry where etcd's database then stands. */
  async #compareTables(): Promise<void> {
    for (const table of tableNames) {
      for (let from: Uint8Array | undefined = new Uint8Array(0); from;) from = await this.#compareRows(table, from);
    }
    if (!this.#skipsMembers) await this.#requireSame(readMembers, (stored) => this.#compareMembers(stored));
    this.#tablesDueMs = performance.now() + tablesMs;
  }

  async #compareRows(table: Table, from: Uint8Array): Promise<Uint8Array | undefined> {
    const { state, askedTtls } = this.#own;
    const { next } = await this.#requireSame(
      (etcd, _, share) => readRows(etcd, { table, from }, Math.ceil(share * readingRowsMax)),
      ({ rows, next: end }) => compareRows(table, rows, readRows(state.backend, { table, from, end }).rows, askedTtls),
    );
    return next;
  }

  async #compareMembers(stored: ReturnType<typeof readMembers>): Promise<string | undefined> {
    const { client, endpoint, ended: signal, say } = this.#run;
    const { backend, membership } = this.#own.state;
    const own = readMembers(backend);
    if (compareMembers([stored], own, membership.misfiled) === undefined) return undefined;
    // A list that is not linearizable needs no quorum.
    const listing = client.cluster.members({ endpoint, signal, serializable: true, timeoutMs: statusMsMax });
    // No comparison counts while the member does not respond.
    const members = (await listing.catch(() => undefined))?.members;
    if (members === undefined) return undefined;
    const what = compareMembers([stored, members], own, membership.misfiled);
    const lingers = ({ id }: { id: bigint }) =>
      stored.some((one) => one.id === id) && !members.some((one) => one.id === id);
    // Quorate corrects that when it starts. The replay cannot, and may refuse a member with the same URL.
    this.#skipsMembers = what?.startsWith('only etcd') === true && own.some(lingers);
    if (this.#skipsMembers) say("Members are not compared, because etcd's database has one that was removed");
    return this.#skipsMembers ? undefined : what;
  }

  async #requireSame<Value>(
    read: Read<Value>,
    compare: (value: Value) => string | undefined | Promise<string | undefined>,
  ): Promise<Value> {
    for (let sightings = 1; ; sightings++) {
      const value = await this.#step(read);
      const what = await compare(value);
      if (what === undefined) return value;
      if (sightings === sightingsMin) throw new DifferenceError({ what, revision: this.#own.state.store.revision });
      await this.#pause(pollMs);
    }
  }

  /** Counts a comparison and the time up to it, unless the member is down or cut off, and so may have an old state. */
  async #confirm(untilMs: number): Promise<boolean> {
    const { checkMember, report, scratch, say } = this.#run;
    const problem = await checkMember().then(
      ({ hasLeader }) => (hasLeader ? undefined : 'the member has no leader'),
      (error: Error) => error.message,
    );
    if (problem !== undefined) return this.#putOff(problem) ?? false;
    report.comparisons++;
    report.watchedMs += Math.round(untilMs - this.#countedMs);
    this.#countedMs = untilMs;
    scratch.save(report);
    say(sentenceOf(report));
    return true;
  }

  #putOff(problem: string): undefined {
    this.#run.ended.throwIfAborted();
    this.#run.say(`The comparison is put off: ${problem}`);
  }

  #backoffMs(attempt: number): number {
    return exponentialBackoffMs(attempt, pollMs, Math.min(this.#run.intervalMs, tablesMs));
  }

  #pause(ms: number): Promise<void> {
    return wait(Math.min(ms, tablesMs), undefined, { signal: this.#run.ended });
  }
}
