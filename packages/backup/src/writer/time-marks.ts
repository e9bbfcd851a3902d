import type { Clock } from '@quorate/ports';
import { comparePositions, isBefore, laterOf, type Position } from '../catalog/position.ts';
import { clockSkewMsMax } from '../catalog/spans.ts';
import { lastMsOf, type TimeMark } from '../object/segment.ts';
import type { BackupSource } from '../source/backup-source.ts';

/** From this number of marks on, every other one is dropped. */
const marksMax = 4096;

interface Mark extends Position {
  readonly fromMs: number;
  toMs: number;
  /** When it was first seen, by the monotonic clock. */
  readonly seenMs: number;
  /** How often the wall clock had been set by then. */
  readonly clockSteps: number;
  /** Whether the wall clock had run on alone since the mark before. */
  readonly followsPause: boolean;
}

/** Remembers which position was the newest at which time. etcd's records have no times of their own. */
export class TimeMarks {
  readonly #clock: Pick<Clock, 'wallMs' | 'monotonicMs'>;
  #marks: Mark[] = [];
  #offsetMs = 0;
  #highestMs = 0;
  #highestStoredMs = 0;
  #clockSteps = 0;

  constructor(clock: Pick<Clock, 'wallMs' | 'monotonicMs'>) {
    this.#clock = clock;
  }

  /** Notes where the source is. */
  note({ revision, step = 0, seen }: Pick<BackupSource, 'revision' | 'step' | 'seen'>): void {
    const [nowMs, seenMs] = [this.#clock.wallMs(), this.#clock.monotonicMs()];
    const stepMs = nowMs - seenMs - this.#offsetMs;
    const isSteady = Math.abs(stepMs) <= clockSkewMsMax;
    // While a machine is suspended, only its wall clock runs. So a step forward counts as a time without a writer,
    // unless the clock was behind a time that it had already shown.
    const isPause = stepMs > 0 && nowMs - stepMs >= this.#highestMs - clockSkewMsMax;
    if (!isSteady && !isPause) this.#clockSteps++;
    this.#offsetMs = nowMs - seenMs;
    this.#highestMs = Math.max(this.#highestMs, nowMs);
    // A source that is asked had the position before its response, and still had it after the request.
    const times = { fromMs: seen?.toMs ?? nowMs, toMs: seen?.fromMs ?? nowMs, seenMs, clockSteps: this.#clockSteps };
    const mark = { revision, step, ...times, followsPause: !isSteady && isPause };
    const last = this.#marks.at(-1);
    const order = last === undefined ? 1 : comparePositions(mark, last);
    if (last !== undefined && order === 0 && isSteady && Math.abs(mark.toMs - last.toMs) < clockSkewMsMax) {
      last.toMs = mark.toMs;
      return;
    }
    // Another cluster has taken the source's place.
    if (order < 0) this.#marks = [];
    this.#marks.push(mark);
    // While the target does not respond, old times become less exact instead of using more memory.
    if (this.#marks.length > marksMax) this.#marks = this.#marks.filter((_, index) => index % 2 === 0);
  }

  /** When the first position after another one was seen, by the monotonic clock; undefined if there is none. */
  firstSeenAfter(position: Position): number | undefined {
    return this.#marks.find((mark) => isBefore(position, mark))?.seenMs;
  }

  /** Forgets the marks that were seen before a time, and returns the newest revision among them, or 0. */
  forgetOlderThan(monotonicMs: number): number {
    const old = this.#marks.findLast(({ seenMs }) => seenMs < monotonicMs);
    if (old !== undefined) this.#marks = this.#marks.slice(this.#marks.indexOf(old));
    return old?.revision ?? 0;
  }

  /** Forgets the marks up to a position, except the newest of them, which may still last. */
  forget(to: Position): void {
    const index = this.#marks.findLastIndex((mark) => !isBefore(to, mark));
    if (index > 0) this.#marks = this.#marks.slice(index);
  }

  /** The marks of a segment. They continue the last one that is stored, which another member may have made. */
  between(start: Position, end: Position, stored: TimeMark | undefined): TimeMark[] {
    const marks: TimeMark[] = stored === undefined ? [] : [{ ...stored, fromMs: lastMsOf(stored) }];
    if (stored !== undefined) this.#highestStoredMs = Math.max(this.#highestStoredMs, lastMsOf(stored));
    // If this member still had an earlier position after the stored mark had ended, the other's clock was behind.
    const arrival = stored === undefined ? -1 : this.#marks.findIndex((mark) => !isBefore(mark, stored));
    const before = this.#marks[arrival - 1];
    const isOtherClock =
      stored !== undefined &&
      before !== undefined &&
      before.step > 0 &&
      before.toMs > lastMsOf(stored) + clockSkewMsMax;
    for (const [index, mark] of this.#marks.entries()) {
      if (isBefore(end, mark)) break;
      // A polled source has no steps.
      if (mark.revision < start.revision || (mark.step > 0 && isBefore(mark, start))) continue;
      const { revision, step } = laterOf(start, mark);
      const previous = marks.at(-1);
      const previousMs = previous === undefined ? 0 : lastMsOf(previous);
      // A clock that was behind at this writer's start is only known to be so by the marks of an earlier one.
      const isCorrected = index > 0 && mark.followsPause && previousMs < this.#highestStoredMs - clockSkewMsMax;
      const isSet =
        isCorrected ||
        (marks.length === 1 && isOtherClock) ||
        lastMsOf(mark) < previousMs - clockSkewMsMax ||
        mark.clockSteps !== (this.#marks[index - 1] ?? mark).clockSteps;
      const era = (previous?.era ?? 0) + Number(isSet);
      marks.push({ revision, step, fromMs: Math.max(mark.fromMs, isSet ? 0 : previousMs), toMs: mark.toMs, era });
    }
    return marks;
  }
}
