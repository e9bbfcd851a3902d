import type { RecoveryWindow } from './backups.ts';

/** The times before and after a gap; `undefined` if the time itself can be restored. */
export function gapAround(spans: readonly RecoveryWindow[], atMs: number): readonly number[] | undefined {
  if (spans.some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs)) return undefined;
  const before = spans.findLast(({ toMs }) => toMs < atMs);
  const after = spans.find(({ fromMs }) => fromMs > atMs);
  return [before?.toMs, after?.fromMs].filter((each) => each !== undefined);
}

/** The parts of the spans within a window, as shares of its width. */
export function sharesOf(spans: readonly RecoveryWindow[], fromMs: number, toMs: number) {
  const width = Math.max(1, toMs - fromMs);
  return spans
    .filter((span) => span.toMs >= fromMs && span.fromMs <= toMs)
    .map((span) => {
      const start = Math.max(0, (span.fromMs - fromMs) / width);
      return { start, width: Math.min(1, (span.toMs - fromMs) / width) - start };
    });
}

/** A time as the browser's own field for dates and times takes it: in the local time zone, to the second. */
export function toTimeField(timeMs: number): string {
  const local = new Date(timeMs - new Date(timeMs).getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 19);
}
