import { isBefore } from '../catalog/position.ts';
import { clockSkewMsMax, exactMs, type PointAtTime, type Window } from '../catalog/spans.ts';
import { lastMsOf, type SegmentReader, type TimeMark } from '../object/segment.ts';

/** Changes count as timed if they were seen within this many milliseconds. */
const timedMsMax = 3000;

/** The positions of a timeline at a time. There are several if the clock was set back and showed that time again. */
export async function pointsAt(
  windows: readonly Window[],
  reader: SegmentReader,
  atMs: number,
): Promise<readonly PointAtTime[]> {
  const byEra = new Map<string, PointAtTime>();
  for (const window of windows) {
    const before = byEra.size;
    for (const segment of window.changes.filter(({ fromMs, mostMs }) => fromMs <= atMs && atMs <= mostMs)) {
      const { marks = [] } = (await reader.open(segment)).summary ?? {};
      for (const [index, stored] of marks.entries()) {
        const mark = markOfBase(window, stored, marks[index + 1]) ?? stored;
        const point = pointOf(mark, marks[index + 1], atMs);
        if (point === undefined || isBefore(mark, window.from)) continue;
        // A writer that started with a wrong clock has not seen the times that it skipped.
        // It shows when the clock is corrected to one of them.
        const isCorrection = ({ era, toMs }: Pick<TimeMark, 'era' | 'toMs'>) =>
          era > mark.era && mark.toMs - clockSkewMsMax <= toMs && toMs <= atMs;
        const isSkipped = point.unobserved && (window.changes.some(isCorrection) || marks.some(isCorrection));
        if (isSkipped) continue;
        const id = `${window.from.revision} ${mark.era} ${point.unobserved === undefined}`;
        // Two members may have written at once. The one that saw more by then is nearer to the truth.
        if (isBefore(byEra.get(id)?.position ?? { revision: 0, step: 0 }, point.position)) byEra.set(id, point);
      }
    }
    const base = byEra.size === before ? baseAt(window, atMs) : undefined;
    if (base !== undefined) byEra.set(`${window.from.revision}`, base);
  }
  return [...byEra.values()];
}

function pointOf(mark: TimeMark, following: TimeMark | undefined, atMs: number): PointAtTime | undefined {
  const next = following?.era === mark.era ? following : undefined;
  if (atMs < mark.fromMs || (next === undefined ? atMs > lastMsOf(mark) : atMs >= next.fromMs)) {
    // Before the clock was set, the position lasted until the next reading.
    const isLast = following !== undefined && next === undefined && atMs >= mark.fromMs;
    if (!isLast || atMs > lastMsOf(mark) + exactMs) return undefined;
  }
  const position = { revision: mark.revision, step: mark.step };
  if (next === undefined || atMs <= mark.toMs + exactMs || next.fromMs - mark.toMs <= timedMsMax) {
    return { position, unobserved: undefined };
  }
  const { revision, step, fromMs } = next;
  return { position, unobserved: { fromMs: mark.toMs, toMs: fromMs, next: { revision, step } } };
}

/** A writer may stop after the window's base backup, before it has stored the marks around it. */
function markOfBase(
  { from, copies: [{ atMs }] }: Window,
  mark: TimeMark,
  next: TimeMark | undefined,
): TimeMark | undefined {
  if (next?.era !== mark.era || !isBefore(mark, from) || isBefore(next, from)) return undefined;
  return mark.toMs <= atMs && atMs < next.fromMs ? { ...from, fromMs: atMs, toMs: atMs, era: mark.era } : undefined;
}

/** A window begins with its base backup, before any mark that follows it is stored. */
function baseAt({ from, copies: [base] }: Window, atMs: number): PointAtTime | undefined {
  const isNear = base.atMs <= atMs && atMs <= base.atMs + exactMs;
  return isNear ? { position: from, unobserved: undefined } : undefined;
}
