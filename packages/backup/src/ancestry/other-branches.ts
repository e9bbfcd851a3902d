// After a clone, two clusters may have written to one timeline. Only the content of their segments tells.

import { createHash } from 'node:crypto';
import { mainOf } from '@quorate/protocol/conventions';
import { BackupError, DamagedObjectError, ignoreUnlessMissing } from '../backup-error.ts';
import type { Catalog, Segment } from '../catalog/catalog.ts';
import type { Timeline } from '../catalog/names.ts';
import { reportDamage, requestBase } from '../catalog/notes.ts';
import { type Branches, newestBranchesOf } from '../catalog/plan.ts';
import { isBefore, laterOf, type Position } from '../catalog/position.ts';
import { entryKind, readEntries, readNumber } from '../object/entry.ts';
import { contradict, type Reading, SegmentReader } from '../object/segment.ts';
import { readSegmentEnd, type SegmentEnd } from './own-timeline.ts';

/** The last segment of a writer that may belong to another cluster. `end` is undefined if it cannot be read. */
interface OtherBranch {
  readonly segment: Segment;
  readonly end: SegmentEnd | undefined;
}

/** What would make a restore ask about a timeline's newest point. Skips those in `agreeing`, and adds to it. */
export function otherBranchesOf(
  catalog: Catalog,
  reading: Reading,
  agreeing?: Set<string>,
): Promise<readonly OtherBranch[]> {
  return readOtherBranches(catalog, newestBranchesOf(catalog), reading, agreeing).catch(async (error) => {
    // The next listing leaves it out.
    if (error instanceof DamagedObjectError) await reportDamage(reading.target, catalog.timeline, [error.objectName]);
    throw error;
  });
}

/** For a verification: rejects if a restore would ask, and leaves notes that make the writer take a base backup. */
export async function verifyOneBranch(catalog: Catalog, reading: Reading, requestId: number): Promise<void> {
  const [other] = await otherBranchesOf(catalog, reading);
  if (other === undefined) return;
  await requestBase(reading.target, catalog.timeline, requestId).catch(() => {});
  const what = other.end === undefined ? 'is damaged' : 'has other changes than the rest of its timeline';
  const until = 'so a restore needs --point until the next base backup';
  throw new BackupError('ambiguous', `${other.segment.name} ${what}, ${until}`);
}

export async function readOtherBranches(
  { timeline }: Catalog,
  { branch, strays }: Branches,
  reading: Reading,
  agreeing = new Set<string>(),
): Promise<readonly OtherBranch[]> {
  const others: OtherBranch[] = [];
  for (const name of agreeing) if (!strays.some((each) => each.name === name)) agreeing.delete(name);
  for (const segment of strays.filter(({ name }) => !agreeing.has(name))) {
    // A damaged one may be a clone's.
    const end = await readSegmentEnd(timeline, segment, reading).catch(ignoreUnlessMissing);
    if (end === undefined || (await differs(end, branch, reading))) others.push({ segment, end });
    else agreeing.add(segment.name);
  }
  return others;
}

/** Whether a branch has other changes than a segment, or another last entry of the log or record. */
async function differs(
  { timeline, segment, lastRecord, summary }: SegmentEnd,
  branch: readonly Segment[],
  reading: Reading,
): Promise<boolean> {
  const revision = lastRecord === undefined ? 0 : mainOf(lastRecord.key);
  const withRecord = branch.find(({ after, to }) => after < revision && revision <= to);
  const withEnd = branch.find(({ end }) => !isBefore(end, segment.end));
  const reader = new SegmentReader(reading, timeline);
  if (withEnd && contradict(summary?.stamp, (await reader.open(withEnd)).summary?.stamp)) return true;
  if (await haveOtherChanges(timeline, segment, branch, segment.end, reading)) return true;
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
export async function haveOtherChanges(
  timeline: Timeline,
  segment: Segment,
  branch: readonly Segment[],
  limit: Position,
  { target, format }: Reading,
): Promise<boolean> {
  const overlapping = branch.filter(({ start, end }) => isBefore(segment.start, end) && isBefore(start, limit));
  const [first, last] = [overlapping[0], overlapping.at(-1)];
  const kinds = [segment, ...overlapping].map(({ kind }) => kind);
  if (first === undefined || last === undefined || kinds.includes('polled')) return false;
  const from = laterOf(segment.start, first.start);
  const to = [segment.end, last.end].reduce((a, b) => (isBefore(a, b) ? a : b), limit);
  const reader = new SegmentReader({ target, format }, timeline);
  const one = await hashOfChanges([segment], from, to, reader);
  const other = await hashOfChanges(overlapping, from, to, reader);
  return one.records !== other.records || (!kinds.includes('gap') && one.state !== other.state);
}

/** Hashes the changes after one position and up to another, however they are divided into segments. */
async function hashOfChanges(
  segments: readonly Segment[],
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
