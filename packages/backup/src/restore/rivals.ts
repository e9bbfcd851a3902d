// Other clusters may have written to the same target: under the same id, and after a clone even to the same timeline.

import { mainOf } from '@quorate/protocol';
import { BackupError } from '../backup-error.ts';
import type { Catalog, Changes } from '../catalog/catalog.ts';
import { isFormat1, shortIdOf } from '../catalog/names.ts';
import { branchOf, hasWritten } from '../catalog/plan.ts';
import { isBefore, pointId } from '../catalog/position.ts';
import { timeText, windowsOf } from '../catalog/spans.ts';
import { entryKind, readEntries } from '../piece/entry.ts';
import { contradict, SegmentReader, type Summary } from '../piece/segment.ts';
import { ignoreUnreadable, type Reading, readEnd, readSegmentEnd, type SegmentEnd } from '../writer/own-timeline.ts';
import type { FoundMoment } from './found-moment.ts';

/** The earlier timelines that can be restored, and that a cluster's newest one does not descend from. */
export async function rivalTimelines(catalogs: readonly Catalog[], reading: Reading): Promise<readonly Catalog[]> {
  const [newest, ...earlier] = catalogs;
  if (newest === undefined || earlier.every(({ copies }) => copies.length === 0)) return [];
  return rivalsNamedBy(catalogs, descentOf(await readEnd(newest, reading)));
}

/** What a timeline's segments say about where its cluster comes from. */
export interface Descent extends Pick<Summary, 'rivals' | 'stamp'> {
  readonly isPolled: boolean;
}

export function descentOf(end: SegmentEnd | undefined): Descent | undefined {
  return end && { rivals: end.summary?.rivals, stamp: end.summary?.stamp, isPolled: end.segment.kind === 'polled' };
}

/** The same without reading. If no segment of the newest timeline tells, none of the others is ruled out. */
export function rivalsNamedBy(
  [newest, ...earlier]: readonly Catalog[],
  descent: Descent | undefined,
): readonly Catalog[] {
  const restorable = earlier.filter(({ copies }) => copies.length > 0);
  if (newest === undefined || (descent === undefined && !isFormat1(newest.history))) return restorable;
  const { rivals, stamp, isPolled } = descent ?? {};
  if (rivals !== undefined) return restorable.filter(({ history }) => rivals.includes(history.id));
  // An earlier release has not recorded them. A member that has lost its disk begins again with low revisions.
  const first = newest.copies[0]?.revision ?? Number.POSITIVE_INFINITY;
  const mayBeRestored = isFormat1(newest.history) || isPolled || stamp?.origin !== undefined;
  if (mayBeRestored && first > 1) return [];
  return restorable.filter((each) => (windowsOf(each).at(-1)?.to.revision ?? 0) > first);
}

/**
 * Rejects with `ambiguous` if a clone has written other changes for a recovery point, or after the base backup that it
 * begins with. The choices name a writer in place of the timeline.
 */
export async function requireOneBranch(found: FoundMoment, isNewest: boolean, reading: Reading): Promise<void> {
  const { catalog, plan, first, last } = found;
  const window = windowsOf(catalog).find(({ copies }) => copies.includes(plan.copy));
  if (window === undefined || isFormat1(catalog.history)) return;
  const branch = branchOf(window);
  const { position, runMs } = plan.copy;
  const byWriter = Map.groupBy(branch, ({ writer }) => writer);
  const onBranch = new Set(branch);
  const others = window.changes.filter(
    (each) =>
      !onBranch.has(each) &&
      !isBefore(last, each.start) &&
      (isBefore(position, each.end) || each.runMs >= runMs) &&
      !hasWritten(byWriter.get(each.writer) ?? [], each.writer, each.end),
  );
  const tips = branch.slice(-1);
  for (const segment of new Map(others.map((each) => [each.writer, each])).values()) {
    // One that has been merged meanwhile needs another listing. A damaged one may be a clone's.
    const end = await readSegmentEnd(catalog.history, segment, reading).catch((error) =>
      error.code === 'missing' ? Promise.reject(error) : ignoreUnreadable(error),
    );
    if (end === undefined || (await differs(end, branch, reading)))
      tips.push(...branchOf(window, segment.writer).slice(-1));
  }
  if (tips.length < 2) return;
  const choices = tips.map(({ writer, end, toMs }) => {
    const id = pointId({ ...(isNewest || isBefore(end, first) ? end : first), timeline: writer });
    return `${id} (last stored ${timeText(toMs)}, at revision ${end.revision})`;
  });
  throw new BackupError(
    'ambiguous',
    `several clusters, such as a clone and its original, have written to timeline ${shortIdOf(catalog.history)}, or a segment that would rule that out is damaged; choose one with --point: ${choices.join('; ')}`,
  );
}

/** Whether a branch has another entry of the log or another record than the last one of a segment. */
async function differs(
  { history, segment, lastRecord, summary }: SegmentEnd,
  branch: readonly Changes[],
  reading: Reading,
): Promise<boolean> {
  const revision = lastRecord === undefined ? 0 : mainOf(lastRecord.key);
  const withRecord = branch.find(({ after, to }) => after < revision && revision <= to);
  const withEnd = branch.find(({ end }) => !isBefore(end, segment.end));
  const reader = new SegmentReader(reading.target, reading.format, history);
  if (withEnd && contradict(summary?.stamp, (await reader.open(withEnd)).summary?.stamp)) return true;
  if (lastRecord === undefined || withRecord === undefined) return false;
  for await (const block of (await reader.open(withRecord)).blocks) {
    for (const { kind, key, value } of readEntries(block)) {
      if (kind === entryKind.record && Buffer.compare(key, lastRecord.key) === 0) {
        return Buffer.compare(value, lastRecord.value) !== 0;
      }
    }
  }
  return true;
}
