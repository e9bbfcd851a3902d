// Other clusters may have written to the same target: under the same id, and after a clone even to the same timeline.

import { haveOtherChanges, readOtherBranches } from '../ancestry/other-branches.ts';
import { readEnd } from '../ancestry/own-timeline.ts';
import { rivalsOf } from '../ancestry/rivals.ts';
import { BackupError, ignoreUnreadable } from '../backup-error.ts';
import type { Catalog, Segment } from '../catalog/catalog.ts';
import { isFormat1, shortIdOf, writerOfBase } from '../catalog/names.ts';
import { branchesOf, branchOf, isOnBranch, newestBranchesOf } from '../catalog/plan.ts';
import { isBefore, type Position, pointId } from '../catalog/position.ts';
import { timeText, type Window, windowsOf } from '../catalog/spans.ts';
import { type Reading, SegmentReader } from '../object/segment.ts';
import type { FoundPoint } from './found-point.ts';

/** The timelines that a restore must offer beside one of a cluster's, by default its newest. */
export async function rivalTimelines(
  catalogs: readonly Catalog[],
  reading: Reading,
  own: Catalog | undefined = catalogs[0],
): Promise<readonly Catalog[]> {
  if (own === undefined || catalogs.every((each) => each === own || each.copies.length === 0)) return [];
  return rivalsOf(own, (await readEnd(own, reading))?.summary, catalogs);
}

/** Where a segment was written; undefined if it does not tell, or cannot be read. */
export async function hostOf(
  catalog: Catalog,
  segment: Segment | undefined,
  reading: Reading,
): Promise<string | undefined> {
  const reader = new SegmentReader(reading, catalog.timeline);
  return segment && (await reader.open(segment).catch(() => undefined))?.summary?.host;
}

/** The same as the end of a sentence, or empty. */
export async function hostText(catalog: Catalog, segment: Segment | undefined, reading: Reading): Promise<string> {
  const host = await hostOf(catalog, segment, reading);
  return host === undefined ? '' : `, by ${JSON.stringify(host)}`;
}

/**
 * Rejects with `ambiguous` if a clone has written other changes for a recovery point, or after the base backup that it
 * begins with. The choices name a writer in place of the timeline.
 */
export async function requireOneBranch(
  found: FoundPoint,
  namedBy: 'point' | 'time or revision' | 'nothing',
  reading: Reading,
): Promise<void> {
  const { catalog, plan, first, last, writer } = found;
  const window = windowsOf(catalog).find(({ copies }) => copies.includes(plan.copy));
  if (window === undefined || isFormat1(catalog.timeline)) return;
  const branches = writer ? { branch: branchOf(window, writer), strays: [] } : branchesOf(window, plan.copy, last);
  const read = await readOtherBranches(catalog, branches, reading);
  // Damage in a segment that it does not need must not keep a point from being restored.
  const others = read.filter(({ end }) => end !== undefined || namedBy !== 'point');
  if (others.length === 0) return requireOwnBase(found, branches.branch, reading);
  const tips = [branches.branch, ...others.map(({ segment }) => branchOf(window, segment.writer))];
  const choices = tips.map((branch) =>
    describeBranch(catalog, branch, reading, namedBy === 'nothing' ? undefined : first),
  );
  throw new BackupError(
    'ambiguous',
    `several clusters, such as a clone and its original, have written to timeline ${shortIdOf(catalog.timeline)}, or a segment that would rule that out is damaged; choose one with --point: ${(await Promise.all(choices)).flat().join('; ')}`,
  );
}

/** Rejects if the writer of the base backup has stored other changes before it than the branch has. */
async function requireOwnBase(
  { catalog: { timeline, changes }, plan: { copy: base } }: FoundPoint,
  branch: readonly Segment[],
  reading: Reading,
): Promise<void> {
  if (isOnBranch(branch, base)) return;
  const [writer, { position, parts }] = [writerOfBase(base), base];
  const segment = changes.findLast(
    (each) => each.writer === writer && isBefore(each.start, position) && isBefore(each.start, each.end),
  );
  const differing = segment && haveOtherChanges(timeline, segment, branch, position, reading);
  if (!(await differing?.catch(ignoreUnreadable))) return;
  const what = 'is of another cluster than the segments after it: two clusters wrote to the timeline';
  throw new BackupError('damaged', `${parts[0]} ${what}`);
}

/** Names a timeline's newest point. Beside other segments, only its writer says for good which branch is meant. */
export function newestChoiceIn(catalog: Catalog, window: Window): string {
  const { branch, strays } = newestBranchesOf(catalog);
  const tip = strays.length > 0 ? branch.at(-1) : undefined;
  return pointId({ ...window.to, timeline: tip?.writer ?? shortIdOf(catalog.timeline) });
}

/** The last points of a timeline's other branches, for a list of choices. */
export async function otherChoicesIn(catalog: Catalog, window: Window, reading: Reading): Promise<readonly string[]> {
  const branches = newestBranchesOf(catalog);
  const others = await readOtherBranches(catalog, branches, reading).then(
    (found) => found.map(({ segment }) => segment),
    () => branches.strays,
  );
  const choices = others.map(({ writer }) => describeBranch(catalog, branchOf(window, writer), reading));
  return (await Promise.all(choices)).flat();
}

/** Names the end of a branch, or `position` if it reaches that. */
async function describeBranch(
  catalog: Catalog,
  branch: readonly Segment[],
  reading: Reading,
  position?: Position,
): Promise<readonly string[]> {
  const tip = branch.at(-1);
  if (tip === undefined) return [];
  const { writer, end, toMs } = tip;
  const id = pointId({ ...(position === undefined || isBefore(end, position) ? end : position), timeline: writer });
  return [`${id} (last stored ${timeText(toMs)}, at revision ${end.revision}${await hostText(catalog, tip, reading)})`];
}
