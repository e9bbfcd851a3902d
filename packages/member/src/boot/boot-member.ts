import { Database } from '@quorate/bbolt';
import { formatGoDuration } from '@quorate/go-duration';
import { type Disk, makeDurableDirectory, mark, parentOf } from '@quorate/ports';
import type { ConfState, Entry, HardState } from '@quorate/protocol';
import { MemoryStorage } from '@quorate/raft';
import { bytesAllowed, limits } from '@quorate/sharing';
import { type ClusterMember, findReceivedDatabase, foundingLog, purgeReceivedDatabases } from '@quorate/snapshot';
import { emptyFingerprint, isFingerprint } from '@quorate/snapshot/internal';
import { hasWal } from '@quorate/wal';
import { lockLog } from '@quorate/wal/internal';
import { addPublishedFromFiles } from '../apply/published-attributes.ts';
import { FatalMemberError, IncompleteLogError, mismatchAdvice } from '../member-error.ts';
import type { MemberOptions } from '../member-options.ts';
import { ConsistentIndex } from '../state/consistent-index.ts';
import { MemberState, type StateDelegate } from '../state/member-state.ts';
import { type BootedLog, createBootLog, type LogPlace, openBootLog } from './boot-log.ts';
import { type DataLayout, dataLayout } from './data-layout.ts';
import { forceNewCluster } from './force-new-cluster.ts';
import { completeOldRestore, requireLogOfRestore, requireSameHistory } from './matching-files.ts';

/** etcd's message for a log that refers to a missing database. Runbooks and alerts search for this text. */
const noSnapshotDatabase = "failed to find database snapshot file (snap: snapshot file doesn't exist)";

/** The log is there, but the database that it builds on is missing, empty, or has lost its latest commit. */
export class LostDatabaseError extends FatalMemberError {}

/** A member's open files, checked against each other. */
export interface BootedMember {
  readonly layout: DataLayout;
  readonly log: BootedLog;
  readonly state: MemberState;
  /** The in-memory log that raft starts with. */
  readonly storage: MemoryStorage;
  /** Whether the member has run before. */
  readonly isRestart: boolean;
}

/** Opens or creates a member's files. Rejects with a FatalMemberError, or with the error of a damaged file. */
export async function bootMember(options: MemberOptions, delegate: StateDelegate): Promise<BootedMember> {
  const { disk } = options;
  mark('a member starts');
  const layout = dataLayout(options.dataDirectory, options.walDirectory);
  await makeDurableDirectory(disk, layout.snapDirectory);
  await makeDurableDirectory(disk, parentOf(layout.walDirectory));
  const isRestart = await hasWal(disk, layout.walDirectory);
  await removeLeftovers(disk, layout, isRestart);
  const log = isRestart ? await openLog(options, layout) : await createLog(options, layout);
  try {
    await requireLogOfRestore(disk, layout, log);
    await placeReceivedDatabase(options, layout, log.snapshot.index);
    if (log.snapshot.index > 0) await requireDatabase(options.disk, layout);
    const state = await MemberState.open(layout.databasePath, options, delegate);
    try {
      const storage = await agree(options, layout, log, state, isRestart);
      await addPublishedFromFiles(state, disk, layout.snapDirectory, log);
      return { layout, log, state, storage, isRestart };
    } catch (error) {
      await state.close();
      throw error;
    }
  } catch (error) {
    await log.wal.close();
    throw error;
  }
}

function logPlace(options: MemberOptions, layout: DataLayout): LogPlace {
  const { measures } = options;
  return {
    disk: options.unsafeNoFsync ? withoutSyncs(options.disk) : options.disk,
    directory: layout.walDirectory,
    clock: options.clock,
    // A single request may be larger than any limit.
    pendingBytesMax:
      bytesAllowed(limits.walBacklog, options.sharing?.processBytes ?? Infinity) + 2 * options.requestBytesMax,
    ...(options.failpoints ? { failpoints: options.failpoints } : {}),
    ...(options.walSegmentBytes ? { segmentBytes: options.walSegmentBytes } : {}),
    onFlush: ({ writeMs, syncMs, bytes }) => {
      if (syncMs !== undefined && syncMs > 1000) {
        options.logger.warn('slow fdatasync', { took: formatGoDuration(syncMs), 'expected-duration': '1s' });
      }
      measures.logWrites.observe(writeMs / 1000);
      if (syncMs !== undefined) measures.logSyncs.observe(syncMs / 1000);
      measures.logBytes += bytes;
    },
  };
}

/** A disk whose files are never synced, for `--unsafe-no-fsync`. */
function withoutSyncs(disk: Disk): Disk {
  const replacing = <Target extends object>(target: Target, replaced: Partial<Record<keyof Target, unknown>>) =>
    new Proxy(target, {
      get(_, name) {
        const value: unknown = Reflect.get(Object.hasOwn(replaced, name) ? replaced : target, name);
        return typeof value === 'function' ? value.bind(target) : value;
      },
    });
  const open: Disk['open'] = async (path, mode) =>
    replacing(await disk.open(path, mode), { sync: async () => {}, writeDurably: undefined });
  return replacing(disk, { open });
}

/** A member that was added gets its first entries from the leader, even if its flags have changed since. */
function firstEntries(options: MemberOptions, memberId: bigint) {
  const { state, members } = options.bootstrap;
  return state === 'new' && members.some(({ id }) => id === memberId) ? foundingLog(members) : undefined;
}

async function createLog(options: MemberOptions, layout: DataLayout): Promise<BootedLog> {
  await refuseUsedDatabase(options.disk, layout);
  const { memberId, clusterId, fingerprint: told = '' } = options.bootstrap;
  const fingerprint = isFingerprint(told) && told !== emptyFingerprint ? told : undefined;
  const identity = { nodeId: memberId, clusterId, fingerprint };
  return createBootLog(logPlace(options, layout), identity, firstEntries(options, memberId));
}

/** Opens and locks the log of a member that has run before. */
export async function openLog(options: MemberOptions, layout: DataLayout): Promise<BootedLog> {
  await requireUnlockedDatabase(options.disk, layout);
  const log = await openBootLog(logPlace(options, layout), (memberId) => firstEntries(options, memberId));
  if (log.repaired) {
    options.logger.warn('truncated an incomplete record at the end of the log, as left behind by a crash', {
      path: log.repaired.path,
      offset: log.repaired.offset,
      'kept-copy': log.repaired.brokenPath,
    });
  }
  return log;
}

/** etcd does not take our lock on the log, and opening the log of a running etcd would cut off what it appends. */
async function requireUnlockedDatabase(disk: Disk, { databasePath }: DataLayout): Promise<void> {
  if ((await disk.kind(databasePath)) !== 'file') return;
  const file = await disk.open(databasePath, 'read');
  await file.lock().finally(() => file.close());
}

/**
 * A crash may leave behind incomplete files from a defragmentation or a transfer. They go before the log is opened,
 * because they may have filled the disk. Only the locks tell them from the files of a running member.
 */
async function removeLeftovers(disk: Disk, layout: DataLayout, hasLog: boolean): Promise<void> {
  const names = (await disk.list(layout.snapDirectory)).filter((name) => /^(db\.)?tmp/.test(name));
  if (names.length === 0) return;
  await requireUnlockedDatabase(disk, layout);
  const lock = hasLog ? await lockLog(disk, layout.walDirectory) : undefined;
  try {
    for (const name of names) await disk.remove(`${layout.snapDirectory}/${name}`);
  } finally {
    await lock?.close();
  }
}

/**
 * Completes the installation of a leader's snapshot after a crash: the snapshot is recorded in the log, but its
 * database has not been moved into place.
 */
async function placeReceivedDatabase(options: MemberOptions, layout: DataLayout, index: number): Promise<void> {
  const { disk, logger } = options;
  const received = index > 0 ? await findReceivedDatabase(disk, layout.snapDirectory, index) : undefined;
  if (received) {
    mark('a start completes the installation of a snapshot');
    await disk.rename(received, layout.databasePath);
    await disk.syncDirectory(layout.snapDirectory);
    logger.info('Recovering from snapshot backend', { 'snapshot-index': index });
  }
  await purgeReceivedDatabases(disk, layout.snapDirectory, Number.MAX_SAFE_INTEGER);
}

/** A compacted log depends on its database, so a missing database must not be replaced with a new one. */
async function requireDatabase(disk: Disk, layout: DataLayout): Promise<void> {
  const path = layout.databasePath;
  if ((await disk.kind(path)) === 'file') {
    const file = await disk.open(path, 'read');
    const sizeBytes = await file.size();
    await file.close();
    if (sizeBytes > 0) return;
  }
  const apart = layout.walDirectory.startsWith(`${layout.memberDirectory}/`)
    ? ''
    : `. Check that the disk for ${layout.dataDirectory} is mounted. If it is lost, also move ${layout.walDirectory} ` +
      'away: a member is replaced, by --auto-replace too, only without its old log';
  throw new LostDatabaseError(
    `${noSnapshotDatabase}: ${path} is missing or empty, and the log in ${layout.walDirectory} does not reach back to ` +
      `the beginning: put the file back, or, ${mismatchAdvice}${apart}`,
  );
}

/** A database that was in use needs its own log, and a new one must not take that log's place. */
async function refuseUsedDatabase(disk: Disk, { databasePath, walDirectory }: DataLayout): Promise<void> {
  if ((await disk.kind(databasePath)) !== 'file') return;
  const consistentIndex = new ConsistentIndex();
  const database = await Database.open({ disk, path: databasePath });
  try {
    using transaction = database.beginRead();
    consistentIndex.restore(transaction);
  } finally {
    await database.close();
  }
  if (consistentIndex.index === 0) return;
  throw new FatalMemberError(
    `${databasePath} holds data, but there is no log in ${walDirectory}: put the log back, or restore the database into ` +
      'a new data directory with `quoratectl snapshot restore`',
  );
}

/** Checks that the log and the database belong together, and creates the storage that raft starts with. */
async function agree(
  options: MemberOptions,
  layout: DataLayout,
  log: BootedLog,
  state: MemberState,
  isRestart: boolean,
): Promise<MemoryStorage> {
  const { consistentIndex } = state;
  const lastIndex = log.snapshot.index + log.entries.length;
  if (consistentIndex.index < log.snapshot.index) {
    const problem =
      `${noSnapshotDatabase}: ${layout.databasePath} is at entry ${consistentIndex.index}, but the log begins ` +
      `after ${log.snapshot.index}: the entries in between are lost; ${mismatchAdvice}`;
    // An intact database that is too old was put there by somebody, perhaps by a restore.
    const isLost = consistentIndex.index === 0 || state.backend.database.openReport.damagedMeta !== undefined;
    throw isLost ? new LostDatabaseError(problem) : new FatalMemberError(problem);
  }
  if (consistentIndex.index > lastIndex) {
    throw new IncompleteLogError(
      `${layout.databasePath} is at entry ${consistentIndex.index}, but the log in ${layout.walDirectory} ends at ` +
        `${lastIndex}: they do not belong together, or the log lost its end; ${mismatchAdvice}`,
    );
  }
  completeOldRestore(layout, log, state);
  requireSameHistory(layout, log, state);
  consistentIndex.confState = knownConfiguration(log, state);
  let { hardState, entries } = log;
  if (options.forceNewCluster && isRestart) ({ hardState, entries } = await forceNewCluster(log, state, options));
  return raftStorage(log, state, hardState, entries);
}

function raftStorage(
  log: BootedLog,
  state: MemberState,
  hardState: HardState,
  entries: readonly Entry[],
): MemoryStorage {
  const { consistentIndex } = state;
  const storage = new MemoryStorage();
  const { index, term } = log.snapshot;
  if (index > 0) {
    storage.applySnapshot({ data: new Uint8Array(0), metadata: { index, term, confState: confStateOf(state) } });
  }
  storage.append(entries);
  if (consistentIndex.index > hardState.commit) mark('a database is ahead of the commit index in the log');
  // The commit index is not synced on its own, but everything in the database was committed.
  storage.setHardState({ ...hardState, commit: Math.max(hardState.commit, consistentIndex.index) });
  if (consistentIndex.index > index) {
    storage.createSnapshot(consistentIndex.index, confStateOf(state), new Uint8Array(0));
  }
  return storage;
}

function confStateOf(state: MemberState): ConfState {
  const { confState } = state.consistentIndex;
  if (!confState) {
    throw new FatalMemberError(
      'the database does not contain the cluster configuration, because it was written by an etcd older than 3.5; run ' +
        'etcd 3.5 on it once, stop it, and try again',
    );
  }
  return confState;
}

/**
 * Returns the configuration at the last entry that the database includes, or undefined if neither the log nor the
 * database has one.
 *
 * Normally the database holds it. But after etcd 3.5 has restored a database from a snapshot, the database still holds
 * the configuration of the old cluster, because etcd 3.5 never reads it there. So the log's configuration is used until
 * an entry after its snapshot has been applied. From then on the members in the database are used, because they change
 * together with the configuration.
 */
export function knownConfiguration(
  log: BootedLog,
  { consistentIndex, membership }: MemberState,
): ConfState | undefined {
  const { confState, index } = consistentIndex;
  if (index <= log.snapshot.index || confState === undefined) return log.snapshot.confState ?? confState;
  return configurationOf(confState, membership.list());
}

/** The configuration of a database that has applied entries, from the stored one and from its members. */
export function configurationOf(confState: ConfState, members: readonly ClusterMember[]): ConfState {
  const isJoint = confState.votersOutgoing.length > 0 || confState.learnersNext.length > 0;
  if (isJoint || members.length === 0) return confState;
  const voters = members.filter(({ isLearner }) => !isLearner).map(({ id }) => id);
  const learners = members.filter(({ isLearner }) => isLearner).map(({ id }) => id);
  const isSame = hasSameIds(confState.voters, voters) && hasSameIds(confState.learners, learners);
  return isSame ? confState : { ...confState, voters, learners };
}

function hasSameIds(some: readonly bigint[], others: readonly bigint[]): boolean {
  return some.length === others.length && some.every((id) => others.includes(id));
}
