// Pure functions of a listing. The gauge, verification and restores all go by them.

import { assert } from '@quorate/ports';
import type { Catalog, Segment } from './catalog.ts';
import { type BaseBackup, isUnconfirmedAt } from './listed-bases.ts';
import { isFormat1, writerOfBase } from './names.ts';
import { comparePositions, isBefore, type Position } from './position.ts';
import { type Window, windowsOf } from './spans.ts';

/** What has to be read to restore a recovery point. */
export interface RestorePlan {
  readonly copy: BaseBackup;
  /** In order; each continues where the one before ended, or overlaps with it. */
  readonly changes: readonly Segment[];
}

/** The segments that a recovery point is restored from, and each writer's last one beside them. */
export interface Branches {
  readonly branch: readonly Segment[];
  readonly strays: readonly Segment[];
}

/**
 * The segments that lead to the end of a window, or to the last segment of one writer, in order. Others may be those of
 * a clone of the cluster, which has the same positions with different content. So it goes backwards, and changes the
 * writer only where that one began. The last segment may be one without changes.
 */
export function branchOf({ from, changes }: Window, writer?: string): readonly Segment[] {
  const byEnd = changes.toSorted((a, b) => comparePositions(b.end, a.end) || b.runMs - a.runMs);
  const tip = byEnd.find((segment) => writer === undefined || segment.writer === writer);
  if (tip === undefined) return [];
  const branch = [tip];
  let candidates: Segment[] = [];
  for (let [at, later] = [0, tip]; isBefore(from, later.start);) {
    const { start: reached, writer: laterWriter } = later;
    for (let next = byEnd[at]; next !== undefined && !isBefore(next.end, reached); next = byEnd[++at]) {
      candidates.push(next);
    }
    candidates = candidates.filter(({ start }) => isBefore(start, reached));
    if (candidates.length === 0) break;
    const rank = (segment: Segment) =>
      4 * Number(segment.writer === laterWriter) +
      2 * Number(!isBefore(reached, segment.end)) +
      Number(segment.kind === 'exact');
    later = candidates.reduce((a, b) => ((rank(b) - rank(a) || comparePositions(a.start, b.start)) > 0 ? b : a));
    branch.push(later);
  }
  return branch.reverse();
}

/**
 * Plans to restore the positions from `first` to `last` of a window, from the newest base backup before them, or the
 * newest confirmed one if that is as good. Undefined if the branch of `writer` does not reach them.
 */
export function planPositions(
  window: Window,
  first: Position,
  last: Position,
  writer?: string,
): RestorePlan | undefined {
  const branch = branchOf(window, writer);
  if (writer !== undefined && isBefore(branch.at(-1)?.end ?? { revision: 0, step: 0 }, last)) return undefined;
  const bases = window.copies.filter(({ position }) => !isBefore(first, position));
  const newest = bases.findLast((base) => isOnBranch(branch, base)) ?? bases.at(-1) ?? window.copies[0];
  const isConfirmed = (base: BaseBackup) => !isUnconfirmedAt(base, first) && isOnBranch(branch, base);
  const confirmed = isUnconfirmedAt(newest, first) && bases.findLast(isConfirmed);
  // The newest may have been taken to replace another writer's segments, and has the users of a polled cluster.
  const isOthers = (base: BaseBackup, { writer, start, end }: Segment) =>
    writer !== writerOfBase(newest) && isBefore(base.position, end) && isBefore(start, newest.position);
  const isAsGood = (base: BaseBackup) =>
    base.authRevision === newest.authRevision &&
    !branch.some((segment) => segment.kind === 'polled' || isOthers(base, segment)) &&
    branchesOf(window, base, last).strays.length === 0;
  const chosen = confirmed && isAsGood(confirmed) ? confirmed : newest;
  const changes: Segment[] = [];
  let reached = chosen.position;
  for (const segment of branch) {
    if (!isBefore(reached, last) || !isBefore(reached, segment.end)) continue;
    assert(!isBefore(reached, segment.start), 'no gap: each segment of a plan continues the one before');
    changes.push(segment);
    reached = segment.end;
  }
  assert(!isBefore(reached, last), 'no gap: a plan reaches its recovery point');
  return { copy: chosen, changes };
}

/** The branches of a timeline's newest point. They are only worked out if it has several writers. */
export function newestBranchesOf(catalog: Catalog): Branches {
  const window = isFormat1(catalog.timeline) ? undefined : windowsOf(catalog).at(-1);
  const isShared = window?.changes.some(({ writer }) => writer !== window.changes[0]?.writer);
  const plan = window && isShared && planPositions(window, window.to, window.to);
  return window && plan ? branchesOf(window, plan.copy, window.to) : { branch: [], strays: [] };
}

export function branchesOf(window: Window, { position, runMs }: BaseBackup, last: Position): Branches {
  const branch = branchOf(window);
  const byWriter = Map.groupBy(branch, ({ writer }) => writer);
  const onBranch = new Set(branch);
  const others = window.changes.filter(
    (each) =>
      !onBranch.has(each) &&
      !isBefore(last, each.start) &&
      (isBefore(position, each.end) || each.runMs >= runMs) &&
      !hasWritten(byWriter.get(each.writer) ?? [], each.writer, each.end),
  );
  return { branch, strays: [...new Map(others.map((each) => [each.writer, each])).values()] };
}

/** Whether a base backup is certainly not a clone's. The users of a polled cluster are only in its newest one. */
export function isOnBranch(branch: readonly Segment[], base: BaseBackup): boolean {
  return branch.at(-1)?.kind === 'polled' || hasWritten(branch, writerOfBase(base), base.position);
}

/** Whether a writer has stored a position in a branch. */
export function hasWritten(branch: readonly Segment[], writer: string, position: Position): boolean {
  return branch.some(
    (each) => each.writer === writer && !isBefore(position, each.start) && !isBefore(each.end, position),
  );
}
