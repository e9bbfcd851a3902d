// Other clusters may have written to the same target: under the same id, and after a clone even to the same timeline.

import { mainOf } from '@quorate/protocol';
import { BackupError, DamagedObjectError } from '../backup-error.ts';
import type { Catalog, Changes } from '../catalog/catalog.ts';
import { isFormat1, shortIdOf } from '../catalog/names.ts';
import { branchOf, hasWritten, planPositions } from '../catalog/plan.ts';
import { isBefore, type Position, pointId } from '../catalog/position.ts';
import { rivalsOf } from '../catalog/rivals.ts';
import { timeText, type Window, windowsOf } from '../catalog/spans.ts';
import { entryKind, readEntries } from '../piece/entry.ts';
import { contradict, SegmentReader } from '../piece/segment.ts';
import { reportDamage, requestBase } from '../verify/checks.ts';
import {
  descentOf,
  ignoreUnreadable,
  type Reading,
  readEnd,
  readSegmentEnd,
  type SegmentEnd,
} from '../writer/own-timeline.ts';
import type { FoundMoment } from './found-moment.ts';

/** The last segment of a writer that may have stored another history. `end` is undefined if it cannot be read. */
interface OtherBranch {
  readonly segment: Changes;
  readonly end: SegmentEnd | undefined;
}

/** The segments that a recovery point is restored from, and each writer's last one beside them. */
interface Branches {
  readonly branch: readonly Changes[];
  readonly strays: readonly Changes[];
}

/** The timelines that a restore must offer beside a cluster's newest one. */
export async function rivalTimelines(catalogs: readonly Catalog[], reading: Reading): Promise<readonly Catalog[]> {
  const [newest, ...earlier] = catalogs;
  if (newest === undefined || earlier.every(({ copies }) => copies.length === 0)) return [];
  return rivalsOf(newest, descentOf(await readEnd(newest, reading)), catalogs);
}

/** Says where a segment was written, as the end of a sentence; empty if it does not tell. */
export async function hostText(catalog: Catalog, segment: Changes | undefined, reading: Reading): Promise<string> {
  const reader = new SegmentReader(reading.target, reading.format, catalog.history);
  const host = segment && (await reader.open(segment).catch(() => undefined))?.summary?.host;
  return host === undefined ? '' : `, by ${JSON.stringify(host)}`;
}

/**
 * Rejects with `ambiguous` if a clone has written other changes for a recovery point, or after the base backup that it
 * begins with. The choices name a writer in place of the timeline.
 */
export async function requireOneBranch(found: FoundMoment, isNewest: boolean, reading: Reading): Promise<void> {
  const { catalog, plan, first } = found;
  const window = windowsOf(catalog).find(({ copies }) => copies.includes(plan.copy));
  if (window === undefined || isFormat1(catalog.history)) return;
  const branches = branchesOf(window, found);
  const others = await readOtherBranches(catalog, branches, reading);
  if (others.length === 0) return;
  const tips = [branches.branch, ...others.map(({ segment }) => branchOf(window, segment.writer))];
  const choices = tips.map((branch) => describeBranch(catalog, branch, reading, isNewest ? undefined : first));
  throw new BackupError(
    'ambiguous',
    `several clusters, such as a clone and its original, have written to timeline ${shortIdOf(catalog.history)}, or a segment that would rule that out is damaged; choose one with --point: ${(await Promise.all(choices)).flat().join('; ')}`,
  );
}

/** What `requireOneBranch` would find for a timeline's newest point. Skips those in `agreeing`, and adds to it. */
export function otherBranchesOf(
  catalog: Catalog,
  reading: Reading,
  agreeing?: Set<string>,
): Promise<readonly OtherBranch[]> {
  return readOtherBranches(catalog, newestBranchesOf(catalog), reading, agreeing).catch(async (error) => {
    // The next listing leaves it out.
    if (error instanceof DamagedObjectError) await reportDamage(reading.target, catalog.history, [error.objectName]);
    throw error;
  });
}

/** The last points of the histories that a timeline has beside its newest point, for a list of choices. */
export async function otherChoicesIn(catalog: Catalog, window: Window, reading: Reading): Promise<readonly string[]> {
  const branches = newestBranchesOf(catalog);
  const others = await readOtherBranches(catalog, branches, reading).then(
    (found) => found.map(({ segment }) => segment),
    () => branches.strays,
  );
  const choices = others.map(({ writer }) => describeBranch(catalog, branchOf(window, writer), reading));
  return (await Promise.all(choices)).flat();
}

export function hasStraySegments(catalog: Catalog): boolean {
  return newestBranchesOf(catalog).strays.length > 0;
}

/** For a verification: rejects if a restore would ask, and leaves notes that make the writer take a base backup. */
export async function verifyOneBranch(catalog: Catalog, reading: Reading, requestId: number): Promise<void> {
  const [other] = await otherBranchesOf(catalog, reading);
  if (other === undefined) return;
  await requestBase(reading.target, catalog.history, requestId).catch(() => {});
  const what = other.end === undefined ? 'is damaged' : 'has other changes than the rest of its timeline';
  throw new BackupError(
    'ambiguous',
    `${other.segment.name} ${what}, so a restore needs --point until the next base backup`,
  );
}

/** Names the end of a branch, or `position` if it reaches that. */
async function describeBranch(
  catalog: Catalog,
  branch: readonly Changes[],
  reading: Reading,
  position?: Position,
): Promise<readonly string[]> {
  const tip = branch.at(-1);
  if (tip === undefined) return [];
  const { writer, end, toMs } = tip;
  const id = pointId({ ...(position === undefined || isBefore(end, position) ? end : position), timeline: writer });
  return [`${id} (last stored ${timeText(toMs)}, at revision ${end.revision}${await hostText(catalog, tip, reading)})`];
}

function newestBranchesOf(catalog: Catalog): Branches {
  const window = isFormat1(catalog.history) ? undefined : windowsOf(catalog).at(-1);
  const isShared = window?.changes.some(({ writer }) => writer !== window.changes[0]?.writer);
  const plan = window && isShared && planPositions(window, window.to, window.to);
  return window && plan ? branchesOf(window, { plan, last: window.to }) : { branch: [], strays: [] };
}

function branchesOf(window: Window, { plan, last }: Pick<FoundMoment, 'plan' | 'last'>): Branches {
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
  return { branch, strays: [...new Map(others.map((each) => [each.writer, each])).values()] };
}

async function readOtherBranches(
  { history }: Catalog,
  { branch, strays }: Branches,
  reading: Reading,
  agreeing = new Set<string>(),
): Promise<readonly OtherBranch[]> {
  const others: OtherBranch[] = [];
  for (const name of agreeing) if (!strays.some((each) => each.name === name)) agreeing.delete(name);
  for (const segment of strays.filter(({ name }) => !agreeing.has(name))) {
    // One that has been merged meanwhile needs another listing. A damaged one may be a clone's.
    const end = await readSegmentEnd(history, segment, reading).catch((error) =>
      error.code === 'missing' ? Promise.reject(error) : ignoreUnreadable(error),
    );
    if (end === undefined || (await differs(end, branch, reading))) others.push({ segment, end });
    else agreeing.add(segment.name);
  }
  return others;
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
