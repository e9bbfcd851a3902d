import { crc32c } from '@quorate/crc32c';
import type { Disk, Histogram } from '@quorate/ports';
import { RaftSnapshot, SnapshotFile } from '@quorate/protocol';
import { hex16, parseHexPair } from '@quorate/protocol/conventions';
import { readFile, type SaveMeasures, writeDurably } from '../database/files.ts';
import { SnapshotError } from '../snapshot-error.ts';

/** The log position of a `.snap` file. */
export interface SnapFilePosition {
  readonly term: number;
  readonly index: number;
}

/** `<term>-<index>.snap`, both in 16 hexadecimal digits. */
export function formatSnapFileName({ term, index }: SnapFilePosition): string {
  return `${hex16(term)}-${hex16(index)}.snap`;
}

/** Undefined for names of other files. */
export function parseSnapFileName(name: string): SnapFilePosition | undefined {
  const [term, index] = parseHexPair(name, '.snap') ?? [];
  return term === undefined || index === undefined ? undefined : { term, index };
}

/** `<index>.snap.db`: a database received from a leader, until it replaces the member's own. */
export function formatReceivedName(index: number): string {
  return `${hex16(index)}.snap.db`;
}

/** The index of a received database; undefined for names of other files. */
export function parseReceivedName(name: string): number | undefined {
  const [, index] = /^([0-9a-f]{16})\.snap\.db$/.exec(name) ?? [];
  return index === undefined ? undefined : Number.parseInt(index, 16);
}

/** The newest valid snapshot that is wanted, and the damaged files found during the search. */
export interface LoadedSnapFile {
  readonly snapshot: RaftSnapshot | undefined;
  /** Damaged files, under their new names `<name>.broken`. */
  readonly broken: readonly string[];
}

/** Histograms for saving a `.snap` file, in seconds. */
export interface SnapFileMeasures extends SaveMeasures {
  readonly encodings: Histogram;
}

/** Writes a snapshot durably to a file named after its term and index. Resolves to the path. */
export async function saveSnapFile(
  disk: Disk,
  directory: string,
  snapshot: RaftSnapshot,
  measures?: SnapFileMeasures,
): Promise<string> {
  const { term, index } = snapshot.metadata;
  const path = `${directory}/${formatSnapFileName({ term, index })}`;
  const startedMs = measures?.clock.monotonicMs() ?? 0;
  const data = RaftSnapshot.encode(snapshot);
  const content = SnapshotFile.encode({ crc: crc32c(data), data });
  measures?.encodings.observe((measures.clock.monotonicMs() - startedMs) / 1000);
  await writeDurably(disk, directory, path, content, measures);
  return path;
}

/** Reads one `.snap` file; rejects with `corrupt` if it is damaged. */
export async function readSnapFile(disk: Disk, path: string): Promise<RaftSnapshot> {
  const bytes = await readFile(disk, path);
  try {
    const { crc, data } = SnapshotFile.decode(bytes);
    if (data.length === 0 || crc === 0) throw new Error('it is empty');
    if (crc32c(data) !== crc) throw new Error('the checksum does not match the data');
    return RaftSnapshot.decode(data);
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new SnapshotError('corrupt', `the snapshot file ${path} is damaged: ${reason}`, { cause });
  }
}

/**
 * Loads the newest intact `.snap` file for which `isWanted` returns true, because the log has its record. Damaged files
 * are renamed, so that they are not tried again.
 */
export async function loadNewestSnapFile(
  disk: Disk,
  directory: string,
  isWanted: (position: SnapFilePosition) => boolean = () => true,
): Promise<LoadedSnapFile> {
  const broken: string[] = [];
  for (const name of (await listSnapFiles(disk, directory)).reverse()) {
    const path = `${directory}/${name}`;
    try {
      const snapshot = await readSnapFile(disk, path);
      if (isWanted(snapshot.metadata)) return { snapshot, broken };
    } catch (error) {
      if (!(error instanceof SnapshotError)) throw error;
      await disk.rename(path, `${path}.broken`);
      broken.push(`${path}.broken`);
    }
  }
  return { snapshot: undefined, broken };
}

/** Removes the oldest `.snap` files until `keep` are left. Resolves to their paths. */
export async function purgeSnapFiles(disk: Disk, directory: string, keep: number): Promise<string[]> {
  const names = await listSnapFiles(disk, directory);
  const paths = names.slice(0, Math.max(0, names.length - keep)).map((name) => `${directory}/${name}`);
  for (const path of paths) await disk.remove(path);
  return paths;
}

/** Names of the `.snap` files, oldest first, because they sort by term and then index. */
async function listSnapFiles(disk: Disk, directory: string): Promise<string[]> {
  const names = await disk.list(directory);
  return names.filter((name) => parseSnapFileName(name) !== undefined);
}
