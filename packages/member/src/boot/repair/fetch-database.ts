import { createHash } from 'node:crypto';
import { Database, type OpeningScan, type ReadTransaction } from '@quorate/bbolt';
import { adviceOf } from '@quorate/diagnosis/conditions';
import { assert, type Disk, pause } from '@quorate/ports';
import { ConfChange, EntryType, KeyValue } from '@quorate/protocol';
import { repairsMaxDefault } from '@quorate/protocol/conventions';
import { loadNewestSnapFile } from '@quorate/snapshot';
import { type ClusterMember, decodeMember, decodeMembershipStore } from '@quorate/snapshot/cluster';
import { findReceivedDatabase, saveReceivedDatabase, trailerBytes } from '@quorate/snapshot/files';
import { clusterVersionKey, storageVersionKey } from '../../state/cluster/cluster-store.ts';
import { membershipChangeOf } from '../../state/cluster/membership.ts';
import { ConsistentIndex } from '../../state/consistent-index.ts';
import { problemIn } from '../../state/database-damage.ts';
import { installedBytesPerMsMin } from '../../state/member-state.ts';
import { type MemberFiles, startingFingerprint } from '../boot-log.ts';
import type { BootOptions } from '../boot-options.ts';
import { encodeOrigin } from '../origin.ts';
import { originOf } from '../settle-origin.ts';
import { chooseDonors, type Donor } from './choose-donors.ts';
import { correctFetchedMembers } from './fetched-members.ts';
import type { RepairOptions } from './repair-options.ts';

/**
 * Until it is checked, the database is stored like a leader's snapshot at this index. No log gets that far, so it is
 * never installed, and the next start removes it.
 */
const uncheckedIndex = Number.MAX_SAFE_INTEGER - 1;

/** What a fetched database must leave free, in bytes: two segments of the log. */
const spareBytes = 128 * 1024 * 1024;

/** The free space is checked again after this many bytes, because the other database may be larger. */
const spaceCheckBytes = 16 * 1024 * 1024;

/** Fewest attempts to fetch a database, an election timeout apart. After a power cut the others are starting too. */
const attemptsMin = 10;

export interface FetchOptions extends MemberFiles, Pick<BootOptions, 'disk' | 'logger' | 'signal'> {
  readonly repair: RepairOptions;
  /** The entry after which the log begins. */
  readonly indexMin: number;
  /** The number of voters, this member included. */
  readonly voters: number;
}

/**
 * Asks the members whose keys agree in turn, and stores the first usable database at `db.fetched`. Rejects with
 * the reason of each member if there is none.
 */
export async function fetchDatabase(known: readonly Donor[], options: FetchOptions): Promise<void> {
  const { repair, recovery, log, logger, indexMin, voters, signal } = options;
  const isListed = ({ peerUrls }: Donor) => repair.knownPeerUrls.some((urls) => urls.join() === peerUrls.join());
  const peers = repair.ignoresStoredUrls ? known.filter(isListed) : known;
  const [{ memberId, clusterId }, origin] = [log, encodeOrigin({ ...originOf(options), status: 'starting' })];
  const request = { memberId, clusterId, fingerprint: startingFingerprint(log), origin, indexMin };
  const repairs = await recovery.countRepairs();
  if (repairs >= (repair.repairsMax ?? repairsMaxDefault)) {
    const advice = adviceOf({ key: 'database-damaged/no-more-repairs', file: recovery.repairsPath });
    throw new Error(`it was repaired ${repairs} times within 24 hours. ${advice}`);
  }
  if (peers.length > 0) await makeRoom(options);
  const donors = await chooseDonors(peers, voters, (urls, at) => repair.hashOf(urls, request, at, signal), logger);
  const problems: string[] = [];
  for (const donor of donors) {
    signal.throwIfAborted();
    try {
      return await fetchFrom(donor, repair.fetchDatabase(donor.peerUrls, request, signal), options);
    } catch (error) {
      problems.push(`${donor.peerUrls.join(',')}: ${problemIn(error)}`);
    }
  }
  if (problems.length > 0) throw new Error(`no other member has sent its own (${problems.join('; ')})`);
  throw new Error(voters > 1 ? 'it knows no other member: list them in --initial-cluster' : 'there is no other member');
}

/** Fetches a database at a start. Resolves with why that has failed, if it has. */
export async function fetchWithPatience(options: BootOptions & MemberFiles): Promise<string | undefined> {
  const { clock, disk, electionMs, logger, layout, log, repair, signal } = options;
  assert(repair !== undefined, 'only a member that repairs itself fetches a database');
  const { index: indexMin, confState } = log.snapshot;
  const peers = await knownPeers(options);
  const voters = Math.max(peers.length + 1, confState?.voters.length ?? 0);
  const fetchOptions = { ...options, repair, indexMin, voters };
  // The others read their databases before they respond, and those are about as large as this one.
  const untilMs = clock.monotonicMs() + (await sizeOf(disk, layout.databasePath)) / installedBytesPerMsMin;
  for (let attempt = 1; ; attempt++) {
    const refusal = await fetchDatabase(peers, fetchOptions).then(() => undefined, problemIn);
    const isOver = signal.aborted || (attempt >= attemptsMin && clock.monotonicMs() >= untilMs);
    if (refusal === undefined || isOver || peers.length === 0) return refusal;
    if (attempt % attemptsMin === 0) logger.warn('cannot repair the damaged database yet', { error: refusal });
    await pause(clock, electionMs);
  }
}

/** The other members, or the trusted ones, as far as they are known without the database. */
async function knownPeers({ disk, repair, layout, log, recovery }: BootOptions & MemberFiles) {
  const trustedIds = repair?.damage?.trustedIds ?? (await recovery.readDamage())?.trustedIds;
  const { snapshot } = await loadNewestSnapFile(disk, layout.snapDirectory);
  const listed = snapshot && decodeMembershipStore(snapshot.data);
  const peers = new Map(listed?.members.map(({ id, peerUrls }) => [id, peerUrls]));
  for (const { type, data } of log.entries) {
    // Removals are left out, because they may have been refused.
    const change = type === EntryType.EntryConfChange ? membershipChangeOf(ConfChange.decode(data)) : undefined;
    if (change?.kind === 'add') peers.set(change.member.id, change.member.peerUrls);
    else if (change?.kind === 'update') peers.set(change.id, change.peerUrls);
  }
  peers.delete(log.memberId);
  const named = [...peers].flatMap(([id, peerUrls]) => (trustedIds?.includes(id) === false ? [] : [peerUrls]));
  const all = [...(trustedIds ? [] : (repair?.knownPeerUrls ?? [])), ...named];
  return [...new Map(all.map((peerUrls) => [peerUrls.join(), { peerUrls }])).values()];
}

/** Deletes the databases that repairs have set aside, but only if a comparison has confirmed the result. */
export async function removeSetAside(disk: Disk, { layout, recovery }: MemberFiles): Promise<void> {
  for (const name of recovery.copy ? [] : await disk.list(layout.snapDirectory)) {
    if (/^db\.damaged(-\d+)?$/.test(name)) await disk.remove(`${layout.snapDirectory}/${name}`);
  }
}

/** A full disk would end a member that still votes. */
async function makeRoom(options: FetchOptions): Promise<void> {
  const bytes = await sizeOf(options.disk, options.layout.databasePath);
  await requireSpace(options, bytes).catch(() => removeSetAside(options.disk, options));
  await requireSpace(options, bytes);
}

async function requireSpace({ repair, layout }: FetchOptions, bytes: number): Promise<void> {
  const missingBytes = bytes + spareBytes - (await repair.freeBytes());
  if (missingBytes <= 0) return;
  const advice = `free at least ${Math.ceil(missingBytes / 2 ** 20)} MiB`;
  throw new Error(`the disk of ${layout.snapDirectory} has too little space for another database: ${advice}`);
}

async function fetchFrom(donor: Donor, sent: AsyncIterable<Uint8Array>, options: FetchOptions): Promise<void> {
  const { disk, logger, layout, log, indexMin } = options;
  const removeUnchecked = async () => {
    const left = await findReceivedDatabase(disk, layout.snapDirectory, uncheckedIndex);
    if (left) await disk.remove(left);
  };
  await removeUnchecked();
  try {
    const chunks = withoutHash(sent, options);
    const path = await saveReceivedDatabase(disk, layout.snapDirectory, uncheckedIndex, chunks);
    const { index, ...stored } = await readUsable(disk, path, log.memberId, indexMin, true);
    const listed = stored.isVersioned ? undefined : await options.repair.membersOf(donor.peerUrls);
    if (listed) await correctFetchedMembers(disk, path, stored, listed);
    await disk.rename(path, layout.fetchedPath);
    await disk.syncDirectory(layout.snapDirectory);
    logger.info('fetched a database to replace the damaged one', { 'peer-urls': donor.peerUrls, index });
  } finally {
    await removeUnchecked();
  }
}

/** Reads another member's database, with `checksAll` each record. Rejects if this member cannot continue from it. */
export async function readUsable(disk: Disk, path: string, memberId: bigint, indexMin: number, checksAll = false) {
  const members: ClusterMember[] = [];
  let isVersioned = false;
  const { index, term, confState } = await readPosition(disk, path, checksAll, (transaction) => {
    transaction.bucket('members')?.forEach((_key, value) => {
      if (value) members.push(decodeMember(new TextDecoder().decode(value)));
    });
    isVersioned = transaction.bucket('meta')?.get(storageVersionKey) !== undefined;
    // etcd 3.7 drops the entry with which a leader of 3.5 sets it, and a member without one serves no clients.
    if (!transaction.bucket('cluster')?.get(clusterVersionKey)) throw new Error('its database has no cluster version');
  });
  if (term === 0 || !confState) throw new Error('its database is empty, or was written by etcd before 3.5');
  if (index < indexMin) throw new Error(`its database is at entry ${index}, but the log here begins after ${indexMin}`);
  if (!members.some(({ id }) => id === memberId)) throw new Error('its database does not list this member');
  return { index, term, confState, members, isVersioned };
}

/** Keeps nothing, since a running member has its own index in memory. */
const decodeRecords: OpeningScan = {
  bucket: 'key',
  onLeaf(leaf) {
    for (let at = 0; at < leaf.count; at++) KeyValue.decode(leaf.bytes, leaf.valueStart(at), leaf.valueEnd(at));
  },
};

/** Reads the last entry and the last commit of a database, and changes nothing. */
export async function readPosition(
  disk: Disk,
  path: string,
  checksAll = false,
  more?: (read: ReadTransaction) => void,
) {
  const database = await Database.open({ disk, path, readOnly: true }, checksAll ? decodeRecords : undefined);
  try {
    using transaction = database.beginRead();
    const position = new ConsistentIndex();
    position.restore(transaction);
    more?.(transaction);
    return Object.assign(position, { transactionId: database.transactionId });
  } finally {
    await database.close();
  }
}

/** In bytes; 0 if the file is missing. */
export async function sizeOf(disk: Disk, path: string): Promise<number> {
  const file = (await disk.kind(path)) === 'file' ? await disk.open(path, 'read') : undefined;
  return (await file?.size().finally(() => file.close())) ?? 0;
}

/** Yields all but the SHA-256 at the end, and throws if that does not match, or if space runs short. */
async function* withoutHash(chunks: AsyncIterable<Uint8Array>, options: FetchOptions): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha256');
  let last: Uint8Array = new Uint8Array(0);
  let uncheckedBytes = 0;
  for await (const chunk of chunks) {
    uncheckedBytes = (uncheckedBytes % spaceCheckBytes) + chunk.length;
    if (uncheckedBytes >= spaceCheckBytes) await requireSpace(options, 0);
    const bytes = Buffer.concat([last, chunk]);
    const body = bytes.subarray(0, Math.max(0, bytes.length - trailerBytes));
    last = bytes.subarray(body.length);
    hash.update(body);
    yield body;
  }
  if (!hash.digest().equals(last)) throw new Error('its database is incomplete, or does not match its hash');
}
