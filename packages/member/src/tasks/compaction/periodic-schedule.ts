import type { Clock } from '@quorate/ports';
import type { CompactionSchedule } from './auto-compactor.ts';

/** The longest time between two compactions in milliseconds, however long the retention is. */
const intervalMsMax = 60 * 60_000;

/** How many times per interval the revision is recorded and a failed compaction is retried. */
const notesPerInterval = 10;

interface Note {
  readonly atMs: number;
  readonly revision: number;
}

/** Keeps the revisions of a period of time, and regularly removes older ones. */
export class PeriodicSchedule implements CompactionSchedule {
  readonly mode = 'periodic';
  readonly checkMs: number;
  readonly #clock: Clock;
  readonly #revision: () => number;
  readonly #retentionMs: number;
  readonly #intervalMs: number;
  /** Revisions and when they were current, oldest first. Older ones than the retention needs are dropped. */
  #notes: Note[] = [];
  #askedMs = 0;
  #compacted = 0;
  #lastCompactionMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, revision: () => number, retentionMs: number) {
    this.#clock = clock;
    this.#revision = revision;
    this.#retentionMs = retentionMs;
    this.#intervalMs = Math.min(retentionMs, intervalMsMax);
    this.checkMs = this.#intervalMs / notesPerInterval;
    this.#notes.push({ atMs: clock.monotonicMs(), revision: revision() });
  }

  due(): number | undefined {
    const nowMs = this.#clock.monotonicMs();
    this.#askedMs = nowMs;
    this.#notes.push({ atMs: nowMs, revision: this.#revision() });
    if (nowMs - this.#lastCompactionMs < this.#intervalMs) return undefined;
    const last = this.#notes.findLast(({ atMs }) => nowMs - atMs >= this.#retentionMs);
    if (last !== undefined) this.#notes = this.#notes.filter(({ atMs }) => atMs >= last.atMs);
    return last?.revision === this.#compacted ? undefined : last?.revision;
  }

  done(revision: number): void {
    this.#compacted = revision;
    this.#lastCompactionMs = this.#askedMs;
  }
}
