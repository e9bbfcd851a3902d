import { createHash } from 'node:crypto';
import { Database } from '@quorate/bbolt';
import type { Disk, Logger } from '@quorate/ports';
import { type ConfState, hexId } from '@quorate/protocol';
import { repairsMaxDefault } from '@quorate/protocol/internal';
import { type ClusterMember, decodeMember, findReceivedDatabase, saveReceivedDatabase } from '@quorate/snapshot';
import { trailerBytes } from '@quorate/snapshot/internal';
import type { DataLayout } from '../boot/data-layout.ts';
import { clusterVersionKey } from '../cluster/cluster-store.ts';
import type { RecoveryState } from '../recovery/recovery-state.ts';
import { ConsistentIndex } from '../state/consistent-index.ts';
import { chooseDonors, type Donor } from './choose-donors.ts';
import { problemIn } from './database-damage.ts';
import type { DatabaseRequest, RepairOptions } from './repair-options.ts';

/**
 * Until it is checked, the database is stored like a leader's snapshot at this index. No log gets that far, so it is
 * never installed, and the next start removes it.
 */
const uncheckedIndex = Number.MAX_SAFE_INTEGER - 1;

/** What a fetched database must leave free, in bytes: two segments of the log. */
const spareBytes = 128 * 1024 * 1024;

/** The free space is checked again after this many bytes, because the other database may be larger. */
const spaceCheckBytes = 16 * 1024 * 1024;

/** A complete and checked database of another member, which the next start puts in place. */
export function fetchedPath({ databasePath }: DataLayout): string {
  return `${databasePath}.fetched`;
}

/** The database that the last repair has set aside. */
export function damagedPath({ databasePath }: DataLayout): string {
  return `${databasePath}.damaged`;
}

/** What a database says about its position in the log and its cluster. */
export interface DatabasePosition {
  readonly index: number;
  readonly term: number;
  readonly confState: ConfState | undefined;
  readonly members: readonly ClusterMember[];
  readonly hasClusterVersion: boolean;
}

export interface FetchOptions {
  readonly disk: Disk;
  readonly logger: Logger;
  readonly layout: DataLayout;
  readonly recovery: RecoveryState;
  readonly repair: RepairOptions;
  readonly request: DatabaseRequest;
  /** The number of voters, this member included. */
  readonly voters: number;
  readonly signal: AbortSignal;
}

/**
 * Asks the members whose keys agree in turn, and stores the first usable database at {@link fetchedPath}. Rejects with
 * the reason of each member if there is none.
 */
export async function fetchDatabase(peers: readonly Donor[], options: FetchOptions): Promise<void> {
  const { repair, recovery, request, voters, signal } = options;
  const repairs = await recovery.countRepairs();
  if (repairs >= (repair.repairsMax ?? repairsMaxDefault)) {
    const advice = `check the disk, then delete ${recovery.repairsPath} to allow more`;
    throw new Error(`it was repaired ${repairs} times within 24 hours: ${advice}`);
  }
  const hashOf = repair.hashOf?.bind(repair);
  if (peers.length > 0) await makeRoom(options);
  const donors = hashOf ? await chooseDonors(peers, voters, (urls, at) => hashOf(urls, request, at, signal)) : peers;
  const problems: string[] = [];
  for (const donor of donors) {
    signal.throwIfAborted();
    try {
      return await fetchFrom(donor, options);
    } catch (error) {
      problems.push(`${donor.peerUrls.join(',')}: ${problemIn(error)}`);
    }
  }
  throw new Error(
    problems.length > 0 ? `no other member has sent its own (${problems.join('; ')})` : 'there is no other member',
  );
}

/** A full disk would end a member that still votes. The file that an earlier repair has set aside may have to go. */
async function makeRoom({ disk, layout, repair }: FetchOptions): Promise<void> {
  if (!repair.freeBytes) return;
  const file =
    (await disk.kind(layout.databasePath)) === 'file' ? await disk.open(layout.databasePath, 'read') : undefined;
  const bytes = (await file?.size().finally(() => file.close())) ?? 0;
  const isShort = (await repair.freeBytes()) < bytes + spareBytes;
  if (isShort && (await disk.kind(damagedPath(layout))) === 'file') await disk.remove(damagedPath(layout));
  await requireSpace(repair, layout, bytes);
}

async function requireSpace(repair: RepairOptions, { snapDirectory }: DataLayout, bytes: number): Promise<void> {
  const missingBytes = bytes + spareBytes - ((await repair.freeBytes?.()) ?? Number.POSITIVE_INFINITY);
  if (missingBytes <= 0) return;
  const missing = `${Math.ceil(missingBytes / 2 ** 20)} MiB`;
  throw new Error(`the disk of ${snapDirectory} has too little space for another database: free at least ${missing}`);
}

async function* whileSpaceLasts(chunks: AsyncIterable<Uint8Array>, { repair, layout }: FetchOptions) {
  let uncheckedBytes = 0;
  for await (const chunk of chunks) {
    uncheckedBytes += chunk.length;
    if (uncheckedBytes >= spaceCheckBytes) {
      await requireSpace(repair, layout, 0);
      uncheckedBytes = 0;
    }
    yield chunk;
  }
}

async function fetchFrom({ id, peerUrls: urls }: Donor, options: FetchOptions): Promise<void> {
  const { disk, logger, layout, repair, request, signal } = options;
  const removeUnchecked = async () => {
    const left = await findReceivedDatabase(disk, layout.snapDirectory, uncheckedIndex);
    if (left) await disk.remove(left);
  };
  await removeUnchecked();
  try {
    const chunks = withoutHash(whileSpaceLasts(repair.fetchDatabase(urls, request, signal), options));
    const path = await saveReceivedDatabase(disk, layout.snapDirectory, uncheckedIndex, chunks);
    const position = await readPosition(disk, path, true);
    const problem = whyUnusable(position, request);
    if (problem) throw new Error(problem);
    await options.recovery.note({ donor: id === undefined ? undefined : hexId(id) });
    await disk.rename(path, fetchedPath(layout));
    await disk.syncDirectory(layout.snapDirectory);
    logger.info('fetched a database to replace the damaged one', { 'peer-urls': urls, index: position.index });
  } finally {
    await removeUnchecked();
  }
}

/** Undefined if this member can continue from a database at that position. */
export function whyUnusable(
  { index, term, confState, members, hasClusterVersion }: DatabasePosition,
  { memberId, indexMin }: Pick<DatabaseRequest, 'memberId' | 'indexMin'>,
): string | undefined {
  if (term === 0 || confState === undefined) return 'its database is empty, or was written by etcd before 3.5';
  if (index < indexMin) return `its database is at entry ${index}, but this member's log begins after ${indexMin}`;
  // etcd 3.7 drops the entry with which a leader of 3.5 sets it, and a member without one serves no clients.
  if (!hasClusterVersion) return 'its database has no cluster version';
  return members.some(({ id }) => id === memberId) ? undefined : 'its database does not list this member';
}

/** Reads the position of a database. With `checksAll`, it also checks every page. */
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
    const hasClusterVersion = transaction.bucket('cluster')?.get(clusterVersionKey) !== undefined;
    return { index: position.index, term: position.term, confState: position.confState, members, hasClusterVersion };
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
