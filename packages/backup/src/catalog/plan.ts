import type { Changes, Copy } from './catalog.ts';
import { isBefore, type Position } from './position.ts';
import type { Window } from './spans.ts';

/** What has to be read to restore a recovery point. */
export interface RestorePlan {
  readonly copy: Copy;
  /** In order; each continues where the one before ended, or overlaps with it. */
  readonly changes: readonly Changes[];
}

/** Plans to restore the positions from `first` to `last` of a window, from the newest base backup before them. */
export function planPositions({ copies, changes }: Window, first: Position, last: Position): RestorePlan {
  const copy = copies.findLast(({ position }) => !isBefore(first, position)) ?? copies[0];
  const chosen: Changes[] = [];
  let candidates: Changes[] = [];
  for (let [at, reached] = [0, copy.position]; isBefore(reached, last); ) {
    candidates = candidates.filter(({ end }) => isBefore(reached, end));
    for (let next = changes[at]; next !== undefined && !isBefore(reached, next.start); next = changes[++at]) {
      if (isBefore(reached, next.end)) candidates.push(next);
    }
    if (candidates.length === 0) break;
    const best = candidates.reduce((a, b) => (isBetter(b, a) ? b : a));
    chosen.push(best);
    reached = best.end;
  }
  return { copy, changes: chosen };
}

/** Of overlapping segments, one that has every change is better than one that reaches further. */
function isBetter(a: Changes, b: Changes): boolean {
  return (a.kind === 'exact') === (b.kind === 'exact') ? isBefore(b.end, a.end) : a.kind === 'exact';
}
