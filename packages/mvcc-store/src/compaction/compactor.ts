import { type Clock, type Failpoints, type Logger, mark, pause } from '@quorate/ports';
import { readCompactMarks } from '@quorate/protocol/conventions';
import { type Computation, Gate, type Pace, type Slices, type Turns } from '@quorate/scheduler';
import type { StoreState } from '../state/store-state.ts';
import type { CountingStoreCounters } from '../store/store-counters.ts';
import { StoreError } from '../store-error.ts';
import { KeptRevisions } from '../tree-index/kept-revisions.ts';
import { CompactionHashes, markFinished, markScheduled } from './past-compactions.ts';
import { RecordSweep } from './record-sweep.ts';

/**
 * A compaction pauses between batches only if it visits at least this many records per key put in the meantime.
 * Otherwise history would grow nearly as fast as it is removed, and the database would fill up.
 */
const recordsPerPutMin = 4;

/** A sweep keeps one transaction for about this many milliseconds at most, since no page can be reused meanwhile. */
const transactionMsMax = 500;

/**
 * For this many milliseconds after a put, a compaction rests between its steps. Otherwise it would keep a processor
 * busy on every member at once, and each step of a write would wait for it.
 */
const sharedMs = 100;
const rests = { gentle: { perWork: 5, msMax: 100 }, usual: { perWork: 1, msMax: 10 } } as const;
/** Slices of the index are so short that a rest, which takes at least a turn, follows only after this much work. */
const workMsMin = 2;

/**
 * A compaction is gentle only for this share of the time since the one before it, and for a minute at most. Otherwise
 * the next one could overlap with it, and would have no hash.
 */
const gentleShare = 1 / 4;
const gentleMsMax = 60_000;

/** A sweep that waits for a defragmentation looks this often whether that has ended, or the store was closed. */
const defragmentationPollMs = 20;

export interface CompactorOptions {
  readonly clock: Clock;
  readonly turns: Turns;
  readonly logger: Logger;
  readonly counters: CountingStoreCounters;
  /** Records visited per batch. */
  readonly batchMax: number;
  /** Least time from the start of a batch to that of the next, in milliseconds. */
  readonly pauseMs: number;
  readonly failpoints: Failpoints | undefined;
}

/**
 * Runs compactions in the background, one after the other. Those that wait behind an unfinished one have no hash, so
 * they become one: each would read all records that are kept.
 */
export class Compactor {
  readonly hashes = new CompactionHashes();
  readonly #state: StoreState;
  readonly #options: CompactorOptions;
  readonly #gate = new Gate({ sizeMax: 1 });
  #isStopped = false;
  /** The compaction that waits, and that later ones join. */
  #joinable: { revision: number; readonly done: Promise<void> } | undefined;
  readonly #lastPut = { count: 0, seenMs: Number.NEGATIVE_INFINITY };
  /** When the last compaction was scheduled, or else the store was loaded. */
  #scheduledMs: number;
  #gentleUntilMs = Number.NEGATIVE_INFINITY;

  constructor(state: StoreState, options: CompactorOptions) {
    this.#state = state;
    this.#options = options;
    this.#scheduledMs = options.clock.monotonicMs();
  }

  /**
   * Removes history up to `revision`, which the caller has validated. Removal starts after this call returns; the
   * promise resolves when it is complete.
   */
  schedule(revision: number): Promise<void> {
    const state = this.#state;
    const { scheduled, finished } = readCompactMarks(state.backend);
    const previousWasFinished = scheduled === finished;
    const before = state.compactRevision;
    state.compactRevision = revision;
    state.recordCounts.forgetBefore(revision);
    markScheduled(state.backend, revision);
    mark('a compaction begins');
    const nowMs = this.#options.clock.monotonicMs();
    const gentleMs = previousWasFinished ? Math.min(gentleMsMax, gentleShare * (nowMs - this.#scheduledMs)) : 0;
    [this.#scheduledMs, this.#gentleUntilMs] = [nowMs, nowMs + gentleMs];
    // Readers learn of it at once, so that the waits of queued compactions do not add up.
    void state.pins.noneBelow(revision);
    if (this.#joinable !== undefined) {
      mark('a compaction joins one that waits');
      this.#joinable.revision = revision;
      return this.#joinable.done;
    }
    const done: Promise<void> = this.#gate.run(() => {
      if (this.#joinable === waiting) this.#joinable = undefined;
      return this.#run(waiting.revision, before, previousWasFinished);
    });
    const waiting = { revision, done };
    if (!previousWasFinished) this.#joinable = waiting;
    done.catch((error: unknown) => {
      if (!this.#isStopped) this.#options.logger.warn('compaction failed', { revision: waiting.revision, error });
    });
    return done;
  }

  /**
   * Interrupts the running compaction and resolves when it has stopped. It is resumed when the store is next opened.
   */
  async stop(): Promise<void> {
    this.#isStopped = true;
    (await this.#gate.enter()).leave();
  }

  async #run(revision: number, before: number, previousWasFinished: boolean): Promise<void> {
    const { clock, turns, logger, counters, failpoints } = this.#options;
    const state = this.#state;
    const startedMs = clock.monotonicMs();
    this.#lastPut.count = counters.puts;
    const pace = turns.pace({ requireWanted: () => this.#requireRunning() });
    await pace.pause();
    // Make the decision durable before removing the first record, so that the compaction can be completed after a
    // crash.
    await failpoints?.hit('compactBeforeCommitScheduledCompact');
    await state.backend.forceCommit();
    await failpoints?.hit('compactAfterCommitScheduledCompact');
    await state.pins.noneBelow(revision);
    const indexedMs = clock.monotonicMs();
    const kept = new KeptRevisions(state.index.size);
    await pace.run(this.#withRests(state.index.compact(revision, kept)));
    counters.indexCompactions.observe(clock.monotonicMs() - indexedMs);
    const sweep = new RecordSweep(state, revision, before, kept);
    await this.#sweepAll(sweep, pace).finally(() => sweep.release());
    counters.compactedRecords += sweep.removed;
    await failpoints?.hit('compactBeforeSetFinishedCompact');
    this.#requireRunning();
    markFinished(state.backend, revision);
    await state.backend.forceCommit();
    await failpoints?.hit('compactAfterSetFinishedCompact');
    // If the previous compaction was interrupted, this hash would miss records that it had already removed.
    if (previousWasFinished) {
      this.hashes.add({ hash: sweep.hash, compactRevision: before, hashRevision: revision });
    }
    counters.compactedAtMs = clock.wallMs();
    counters.compactions.observe(clock.monotonicMs() - startedMs);
    logger.info('finished scheduled compaction', {
      compactRevision: revision,
      removedRecords: sweep.removed,
      tookMs: Math.round(clock.monotonicMs() - startedMs),
      hash: sweep.hash,
    });
  }

  /** A batch of large values takes several steps. */
  async #sweepAll(sweep: RecordSweep, pace: Pace): Promise<void> {
    const { clock, batchMax, pauseMs, counters, failpoints } = this.#options;
    const putsBefore = counters.puts;
    let batch = { end: batchMax, startedMs: clock.monotonicMs() };
    let releasedMs = batch.startedMs;
    const isOutpaced = () => (counters.puts - putsBefore) * recordsPerPutMin > sweep.records;
    for (;;) {
      if (this.#state.backend.database.isDefragmenting) await this.#awaitDefragmentation(sweep);
      const stepMs = clock.monotonicMs();
      const isDone = await sweep.step(batch.end - sweep.records);
      await this.#state.backend.room();
      this.#requireRunning();
      const startedMs = clock.monotonicMs();
      failpoints?.passes?.('compactAfterAcquiredBatchTxLock');
      const isRemoved = sweep.remove();
      counters.compactionBatches.observe(clock.monotonicMs() - startedMs);
      if (isDone && isRemoved) return;
      await failpoints?.hit('compactBeforeCommitBatch');
      let restMs = this.#restMs(stepMs);
      const endsBatch = sweep.records >= batch.end;
      if (endsBatch) {
        restMs = Math.max(restMs, batch.startedMs + pauseMs - clock.monotonicMs());
        if (batch.startedMs + pauseMs - releasedMs > transactionMsMax) {
          await sweep.release();
          releasedMs = batch.startedMs + pauseMs;
        }
      }
      if (restMs > 0 && !isOutpaced()) await pause(clock, restMs);
      if (endsBatch) batch = { end: batch.end + batchMax, startedMs: clock.monotonicMs() };
      await pace.pause();
      await failpoints?.hit('compactAfterCommitBatch');
    }
  }

  /** The pages that a sweep frees cannot be reused meanwhile, so both the file and its copy would grow. */
  async #awaitDefragmentation(sweep: RecordSweep): Promise<void> {
    await sweep.release();
    while (this.#state.backend.database.isDefragmenting) {
      this.#requireRunning();
      await pause(this.#options.clock, defragmentationPollMs);
    }
  }

  *#withRests(slices: Computation<unknown>): Slices<void> {
    const { clock } = this.#options;
    let stepMs = clock.monotonicMs();
    for (const _ of slices) {
      const restMs = this.#restMs(stepMs);
      const isDue = restMs > 0 && clock.monotonicMs() - stepMs >= workMsMin;
      yield isDue ? pause(clock, restMs) : undefined;
      if (isDue || restMs === 0) stepMs = clock.monotonicMs();
    }
  }

  /** For how long to rest after a step that began at `stepMs`. */
  #restMs(stepMs: number): number {
    const { clock, counters } = this.#options;
    const nowMs = clock.monotonicMs();
    if (counters.puts > this.#lastPut.count) Object.assign(this.#lastPut, { count: counters.puts, seenMs: nowMs });
    const { perWork, msMax } = nowMs < this.#gentleUntilMs ? rests.gentle : rests.usual;
    return nowMs - this.#lastPut.seenMs < sharedMs ? Math.min(msMax, perWork * (nowMs - stepMs)) : 0;
  }

  #requireRunning(): void {
    if (this.#isStopped) throw new StoreError('closed');
  }
}
