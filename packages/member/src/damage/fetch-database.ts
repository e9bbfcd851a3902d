import { createHash } from 'node:crypto';
import { Database } from '@quorate/bbolt';
import type { Disk, Logger } from '@quorate/ports';
import type { ConfState } from '@quorate/protocol';
import { type ClusterMember, decodeMember, findReceivedDatabase, saveReceivedDatabase } from '@quorate/snapshot';
import { trailerBytes } from '@quorate/snapshot/internal';
import type { DataLayout } from '../boot/data-layout.ts';
import { ConsistentIndex } from '../state/consistent-index.ts';
import { problemIn } from './database-damage.ts';
import type { DatabaseRequest, RepairOptions } from './repair-options.ts';

/**
 * Until it is checked, the database is stored like a leader's snapshot at this index. No log gets that far, so it is
 * never installed, and the next start removes it.
 */
const uncheckedIndex = Number.MAX_SAFE_INTEGER - 1;

/** A complete and checked database of another member, which the next start puts in place. */
export function fetchedPath({ databasePath }: DataLayout): string {
  return `${databasePath}.fetched`;
}

/** The database that the last repair has set aside. */
export function damagedPath({ databasePath }: DataLayout): string {
  return `${databasePath}.damaged`;
}

/** Where a database stands. */
export interface DatabasePosition {
  readonly index: number;
  readonly term: number;
  readonly confState: ConfState | undefined;
  readonly members: readonly ClusterMember[];
}

export interface FetchOptions {
  readonly disk: Disk;
  readonly logger: Logger;
  readonly layout: DataLayout;
  readonly repair: RepairOptions;
  readonly request: DatabaseRequest;
  readonly signal: AbortSignal;
}

/**
 * Asks the members with these peer URLs in turn, and stores the first usable database at {@link fetchedPath}. Rejects
 * with the reason of each member if there is none.
 */
export async function fetchDatabase(peers: readonly (readonly string[])[], options: FetchOptions): Promise<void> {
  const problems: string[] = [];
  for (const urls of peers) {
    options.signal.throwIfAborted();
    try {
      return await fetchFrom(urls, options);
    } catch (error) {
      problems.push(`${urls.join(',')}: ${problemIn(error)}`);
    }
  }
  throw new Error(
    problems.length > 0 ? `no other member has sent its own (${problems.join('; ')})` : 'there is no other member',
  );
}

async function fetchFrom(urls: readonly string[], options: FetchOptions): Promise<void> {
  const { disk, logger, layout, repair, request, signal } = options;
  const removeUnchecked = async () => {
    const left = await findReceivedDatabase(disk, layout.snapDirectory, uncheckedIndex);
    if (left) await disk.remove(left);
  };
  await removeUnchecked();
  try {
    const chunks = withoutHash(repair.fetchDatabase(urls, request, signal));
    const path = await saveReceivedDatabase(disk, layout.snapDirectory, uncheckedIndex, chunks);
    const position = await readPosition(disk, path, true);
    const problem = whyUnusable(position, request);
    if (problem) throw new Error(problem);
    await disk.rename(path, fetchedPath(layout));
    await disk.syncDirectory(layout.snapDirectory);
    logger.info('fetched a database to replace the damaged one', { 'peer-urls': urls, index: position.index });
  } finally {
    await removeUnchecked();
  }
}

/** Undefined if this member can continue from a database at that position. */
export function whyUnusable(
  { index, term, confState, members }: DatabasePosition,
  { memberId, indexMin }: Pick<DatabaseRequest, 'memberId' | 'indexMin'>,
): string | undefined {
  if (term === 0 || confState === undefined) return 'its database is empty, or was written by etcd before 3.5';
  if (index < indexMin) return `its database stands at entry ${index}, but this member's log begins after ${indexMin}`;
  return members.some(({ id }) => id === memberId) ? undefined : 'its database does not list this member';
}

/** Reads where a database stands. With `checksAll`, it also checks every page. */
export async function readPosition(disk: Disk, path: string, checksAll = false): Promise<DatabasePosition> {
  const scan = checksAll ? { bucket: 'key', onLeaf() {} } : undefined;
  const database = await Database.open({ disk, path, readOnly: true }, scan);
  try {
    using transaction = database.beginRead();
    const position = new ConsistentIndex();
    position.restore(transaction);
    const members: ClusterMember[] = [];
    transaction.bucket('members')?.forEach((_key, value) => {
      if (value) members.push(decodeMember(new TextDecoder().decode(value)));
    });
    return { index: position.index, term: position.term, confState: position.confState, members };
  } finally {
    await database.close();
  }
}

/** Yields all but the SHA-256 at the end, and throws if that does not match. */
async function* withoutHash(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha256');
  let last: Uint8Array = new Uint8Array(0);
  for await (const chunk of chunks) {
    const isShort = chunk.length < trailerBytes;
    const bytes = isShort ? Buffer.concat([last, chunk]) : chunk;
    const end = Math.max(0, bytes.length - trailerBytes);
    for (const part of isShort ? [bytes.subarray(0, end)] : [last, bytes.subarray(0, end)]) {
      hash.update(part);
      yield part;
    }
    last = Uint8Array.from(bytes.subarray(end));
  }
  if (!hash.digest().equals(last)) throw new Error('its database is incomplete, or does not match its hash');
}
