// Other clusters may have written to the same target: under the same id, and after a clone even to the same timeline.

import { createHash } from 'node:crypto';
import { mainOf } from '@quorate/protocol';
import { BackupError, DamagedObjectError } from '../backup-error.ts';
import type { Catalog, Changes } from '../catalog/catalog.ts';
import { type History, isFormat1, shortIdOf, writerOfBase } from '../catalog/names.ts';
import { branchOf, hasWritten, isOnBranch, planPositions } from '../catalog/plan.ts';
import { isBefore, laterOf, type Position, pointId } from '../catalog/position.ts';
import { rivalsOf } from '../catalog/rivals.ts';
import { timeText, type Window, windowsOf } from '../catalog/spans.ts';
import { entryKind, readEntries, readNumber } from '../piece/entry.ts';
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

/** The timelines that a restore must offer beside one of a cluster's, by default its newest. */
export async function rivalTimelines(
  catalogs: readonly Catalog[],
  reading: Reading,
  own: Catalog | undefined = catalogs[0],
): Promise<readonly Catalog[]> {
  if (own === undefined || catalogs.every((each) => each === own || each.copies.length === 0)) return [];
  return rivalsOf(own, descentOf(await readEnd(own, reading)), catalogs);
}

/** Where a segment was written; undefined if it does not tell, or cannot be read. */
export async function hostOf(
  catalog: Catalog,
  segment: Changes | undefined,
  reading: Reading,
): Promise<string | undefined> {
  const reader = new SegmentReader(reading.target, reading.format, catalog.history);
  return segment && (await reader.open(segment).catch(() => undefined))?.summary?.host;
}

/** The same as the end of a sentence, or empty. */
export async function hostText(catalog: Catalog, segment: Changes | undefined, reading: Reading): Promise<string> {
  const host = await hostOf(catalog, segment, reading);
  return host === undefined ? '' : `, by ${JSON.stringify(host)}`;
}

/**
 * Rejects with `ambiguous` if a clone has written other changes for a recovery point, or after the base backup that it
 * begins with. The choices name a writer in place of the timeline.
 */
export async function requireOneBranch(
  found: FoundMoment,
  namedBy: 'point' | 'time or revision' | 'nothing',
  reading: Reading,
): Promise<void> {
  const { catalog, plan, first, writer } = found;
  const window = windowsOf(catalog).find(({ copies }) => copies.includes(plan.copy));
  if (window === undefined || isFormat1(catalog.history)) return;
  const branches = writer === undefined ? branchesOf(window, found) : { branch: branchOf(window, writer), strays: [] };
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
    `several clusters, such as a clone and its original, have written to timeline ${shortIdOf(catalog.history)}, or a segment that would rule that out is damaged; choose one with --point: ${(await Promise.all(choices)).flat().join('; ')}`,
  );
}

/** Rejects if the writer of the base backup has stored other changes before it than the branch has. */
async function requireOwnBase(
  { catalog: { history, changes }, plan: { copy } }: FoundMoment,
  branch: readonly Changes[],
  reading: Reading,
): Promise<void> {
  if (isOnBranch(branch, copy)) return;
  const [writer, { position, parts }] = [writerOfBase(copy), copy];
  const segment = changes.findLast(
    (each) => each.writer === writer && isBefore(each.start, position) && isBefore(each.start, each.end),
  );
  if (segment && (await haveOtherChanges(history, segment, branch, position, reading).catch(ignoreUnreadable))) {
    throw new BackupError(
      'damaged',
      `${parts[0]} is of another cluster than the segments after it: two clusters wrote to the timeline`,
    );
  }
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

/** Names a timeline's newest point. Beside other segments, only its writer says for good which branch is meant. */
export function newestChoiceIn(catalog: Catalog, window: Window): string {
  const { branch, strays } = newestBranchesOf(catalog);
  const tip = strays.length > 0 ? branch.at(-1) : undefined;
  return pointId({ ...window.to, timeline: tip?.writer ?? shortIdOf(catalog.history) });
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

/** Whether a branch has other changes than a segment, or another last entry of the log or record. */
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
  if (await haveOtherChanges(history, segment, branch, segment.end, reading)) return true;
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

/** Whether a segment and a branch differ up to a position, as far as both have every change. */
async function haveOtherChanges(
  history: History,
  segment: Changes,
  branch: readonly Changes[],
  limit: Position,
  { target, format }: Reading,
): Promise<boolean> {
  const overlapping = branch.filter(({ start, end }) => isBefore(segment.start, end) && isBefore(start, limit));
  const [first, last] = [overlapping[0], overlapping.at(-1)];
  const kinds = [segment, ...overlapping].map(({ kind }) => kind);
  if (first === undefined || last === undefined || kinds.includes('polled')) return false;
  const from = laterOf(segment.start, first.start);
  const to = [segment.end, last.end].reduce((a, b) => (isBefore(a, b) ? a : b), limit);
  const reader = new SegmentReader(target, format, history);
  const [one, other] = [
    await hashOfChanges([segment], from, to, reader),
    await hashOfChanges(overlapping, from, to, reader),
  ];
  return one.records !== other.records || (!kinds.includes('gap') && one.state !== other.state);
}

/** Hashes the changes after one position and up to another, however they are divided into segments. */
async function hashOfChanges(
  segments: readonly Changes[],
  from: Position,
  to: Position,
  reader: SegmentReader,
): Promise<{ readonly records: string; readonly state: string }> {
  const [records, state] = [createHash('sha256'), createHash('sha256')];
  let [reached, lastKey]: [Position, Uint8Array] = [from, new Uint8Array(0)];
  for (const segment of segments) {
    let position = reached;
    for await (const block of (await reader.open(segment)).blocks) {
      for (const { kind, key, value } of readEntries(block)) {
        if (kind === entryKind.position) position = { revision: readNumber(key, 0), step: readNumber(key, 8) };
        if (kind !== entryKind.record) {
          if (isBefore(reached, position) && !isBefore(to, position))
            state.update(Uint8Array.of(kind)).update(key).update(value);
        } else if (from.revision < mainOf(key) && mainOf(key) <= to.revision && Buffer.compare(lastKey, key) < 0) {
          records.update(key).update(value);
          lastKey = key;
        }
      }
    }
    reached = laterOf(reached, segment.end);
  }
  return { records: records.digest('hex'), state: state.digest('hex') };
}
