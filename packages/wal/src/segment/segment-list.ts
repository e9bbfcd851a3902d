import { type Disk, DiskError, recoveryAdvice } from '@quorate/ports';
import { hex16, parseHexPair } from '@quorate/protocol/conventions';
import { WalError } from '../wal-error.ts';
import { type Provenance, provenanceOf, readSyncedEnd, type SyncedEnd } from './synced-end.ts';

/** The parts of a segment's file name. */
export interface SegmentName {
  /** Counts segments from 0. */
  readonly sequence: number;
  /** The raft index its first entry has, or would have. */
  readonly firstIndex: number;
}

/** `<sequence>-<first index>.wal`, both in 16 hexadecimal digits, as etcd names segments. */
export function formatSegmentName({ sequence, firstIndex }: SegmentName): string {
  return `${hex16(sequence)}-${hex16(firstIndex)}.wal`;
}

/** Undefined for names of other files, such as `0.tmp` or a `.broken` copy. */
export function parseSegmentName(name: string): SegmentName | undefined {
  const [sequence, firstIndex] = parseHexPair(name, '.wal') ?? [];
  return sequence === undefined || firstIndex === undefined ? undefined : { sequence, firstIndex };
}

export interface SegmentPath extends SegmentName {
  readonly path: string;
}

/** The segments in a directory, in order. Other files are ignored. Empty if the directory does not exist. */
export async function listSegments(disk: Disk, directory: string): Promise<SegmentPath[]> {
  const segments: SegmentPath[] = [];
  for (const name of await namesIn(disk, directory)) {
    const parsed = parseSegmentName(name);
    if (parsed !== undefined) segments.push({ ...parsed, path: `${directory}/${name}` });
  }
  return segments;
}

/** Segments to read, and the position that they must reach. */
export interface LogFiles {
  readonly segments: readonly SegmentPath[];
  readonly synced: SyncedEnd | undefined;
  readonly provenance: Provenance;
}

/** The files needed to read everything after `index`, or all files. Rejects like `segmentsFrom`. */
export async function findLogFiles(disk: Disk, directory: string, index?: number): Promise<LogFiles> {
  // In this order, because a member may be writing both.
  const synced = await readSyncedEnd(disk, directory);
  const provenance = await provenanceOf(disk, directory, synced);
  const segments = await listSegments(disk, directory);
  if (index !== undefined) return { segments: segmentsFrom(directory, segments, index), synced, provenance };
  if (segments.length === 0) throw new WalError('not-found', directory, `there is no log in ${directory}`);
  checkUnbroken(directory, segments);
  return { segments, synced, provenance };
}

/**
 * The segments needed to read everything after `index`: from the last one that begins at or before it, to the end.
 * Throws `not-found` if there is none, and `corrupt` if one in between is missing.
 */
export function segmentsFrom(directory: string, segments: readonly SegmentPath[], index: number): SegmentPath[] {
  const first = segments.findLastIndex(({ firstIndex }) => firstIndex <= index);
  if (first < 0) {
    const message = `no segment of the log in ${directory} reaches back to index ${index}; put it back, or, ${recoveryAdvice}`;
    throw new WalError('not-found', directory, message);
  }
  const chosen = segments.slice(first);
  checkUnbroken(directory, chosen);
  return chosen;
}

function checkUnbroken(directory: string, segments: readonly SegmentPath[]): void {
  for (const [at, { sequence, path }] of segments.entries()) {
    const before = segments[at - 1];
    if (before === undefined || sequence === before.sequence + 1) continue;
    const message = `segments of the log in ${directory} are missing before ${path}; put them back, or, ${recoveryAdvice}`;
    throw new WalError('corrupt', directory, message);
  }
}

async function namesIn(disk: Disk, directory: string): Promise<string[]> {
  try {
    return await disk.list(directory);
  } catch (error) {
    if (error instanceof DiskError && error.code === 'not-found') return [];
    throw error;
  }
}

/**
 * Removes the oldest segments until `keep` are left. Never removes the last segment, or one with entries after
 * `releasedIndex`.
 */
export async function purgeSegments(
  disk: Disk,
  directory: string,
  keep: number,
  releasedIndex: number,
): Promise<string[]> {
  const segments = await listSegments(disk, directory);
  const firstNeeded = segments.findLastIndex(({ firstIndex }) => firstIndex <= releasedIndex);
  const removable = segments.slice(0, Math.max(0, Math.min(firstNeeded, segments.length - keep)));
  for (const { path } of removable) await disk.remove(path);
  return removable.map(({ path }) => path);
}
