// Other clusters may have written to the same target: under the same id, and after a clone even to the same timeline.

import { mainOf } from '@quorate/protocol';
import { BackupError } from '../backup-error.ts';
import type { Catalog, Changes } from '../catalog/catalog.ts';
import { type History, isFormat1, shortIdOf } from '../catalog/names.ts';
import { branchOf, hasWritten } from '../catalog/plan.ts';
import { isBefore, pointId } from '../catalog/position.ts';
import { timeText, windowsOf } from '../catalog/spans.ts';
import { entryKind, readEntries } from '../piece/entry.ts';
import { contradict, SegmentReader } from '../piece/segment.ts';
import { ignoreUnreadable, type Reading, readEnd, readSegmentEnd } from '../writer/own-timeline.ts';
import type { FoundMoment } from './found-moment.ts';

/** The earlier timelines that can be restored, and that a cluster's newest one does not descend from. */
export async function rivalTimelines(
  [newest, ...earlier]: readonly Catalog[],
  reading: Reading,
): Promise<readonly Catalog[]> {
  const restorable = earlier.filter(({ copies }) => copies.length > 0);
  if (newest === undefined || restorable.length === 0) return [];
  const { summary, segment } = (await readEnd(newest, reading).catch(ignoreUnreadable)) ?? {};
  const { rivals, stamp } = summary ?? {};
  if (rivals !== undefined) return restorable.filter(({ history }) => rivals.includes(history.id));
  // An earlier release has not recorded them. A member that has lost its disk begins again with low revisions.
  const first = newest.copies[0]?.revision ?? Number.POSITIVE_INFINITY;
  const mayBeRestored = isFormat1(newest.history) || segment?.kind === 'polled' || stamp?.origin !== undefined;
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
    const isOther = await differs(catalog.history, segment, branch, reading).catch(ignoreUnreadable);
    if (isOther) tips.push(...branchOf(window, segment.writer).slice(-1));
  }
  if (tips.length < 2) return;
  const choices = tips.map(({ writer, end, toMs }) => {
    const id = pointId({ ...(isNewest || isBefore(end, first) ? end : first), timeline: writer });
    return `${id} (last stored ${timeText(toMs)}, at revision ${end.revision})`;
  });
  throw new BackupError(
    'ambiguous',
    `several clusters, such as a clone and its original, have written to timeline ${shortIdOf(catalog.history)}; choose one with --point: ${choices.join('; ')}`,
  );
}

/** Whether a branch has another entry of the log or another record than the last one of a segment. */
async function differs(
  history: History,
  segment: Changes,
  branch: readonly Changes[],
  reading: Reading,
): Promise<boolean> {
  const { lastRecord, summary } = await readSegmentEnd(history, segment, reading);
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
