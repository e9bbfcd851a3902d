import { createHash } from 'node:crypto';
import { Database } from '@quorate/bbolt';
import type { Store } from '@quorate/mvcc-store';
import { keyText } from '@quorate/mvcc-store/structures';
import { type Logger, pause } from '@quorate/ports';
import type { Slices } from '@quorate/scheduler';
import { verifyOneBranch } from '../ancestry/other-branches.ts';
import { BackupError } from '../backup-error.ts';
import { type Catalog, readOutlines } from '../catalog/catalog.ts';
import { shortIdOf, type Timeline } from '../catalog/names.ts';
import { reportDamage, requestBase, storeCheck } from '../catalog/notes.ts';
import { isBefore, type Position, pointId } from '../catalog/position.ts';
import { windowsOf } from '../catalog/spans.ts';
import { zstd } from '../object/compression.ts';
import { EntryBlocks, entryKind, readEntries } from '../object/entry.ts';
import type { PastPointsOptions } from '../restore/past-points.ts';
import { restorePoint } from '../restore/restore-backup.ts';
import type { BackupSource } from '../source/backup-source.ts';
import { addWholeState, sliceEntries } from '../source/state-journal.ts';
import { compareRecords } from './compare-records.ts';

/** How long the backups may lag behind this member, or the member behind the backups, in milliseconds. */
const lagMsMax = 60_000;
/** The pause between two listings while it waits, which is about as long as changes wait to be stored. */
const listEveryMs = 8000;

const bucketTitles: Readonly<Record<string, string>> = {
  alarm: 'alarms',
  auth: 'authentication settings',
  authRoles: 'roles',
  authUsers: 'users',
  lease: 'leases',
};

export interface BackupVerifierOptions extends Omit<PastPointsOptions, 'sharing'> {
  readonly store: Store;
  /** The store as it is backed up. With it, users, roles and leases are compared too, and backups that lag fail. */
  readonly source?: BackupSource;
  readonly logger: Logger;
  /** Whether this member is the one that checks. */
  readonly isResponsible: () => boolean;
  /** Time between two checks, in milliseconds. */
  readonly everyMs: number;
}

/**
 * Restores the position that the member has now, once it is stored, and compares keys, users, roles and leases. Rejects
 * with BackupError, and leaves notes that make the writer take a base backup if that would help.
 */
export async function restoreAndCompare(
  options: BackupVerifierOptions,
  timeline: Timeline,
  isStopped: () => boolean,
): Promise<{ readonly revision: number; readonly atMs: number }> {
  const { target, store, disk, clock, folder, requireSpace } = options;
  const shortId = shortIdOf(timeline);
  const present = await presentState(options);
  if (present !== undefined) await untilStored(options, timeline, present.position);
  const damaged = new Map<string, BackupError>();
  await disk.removeTree(folder);
  requireSpace();
  try {
    const restored = await restorePoint({
      ...options,
      ...(present === undefined
        ? { timeline: shortId }
        : { point: pointId({ ...present.position, timeline: shortId }) }),
      dataDirectory: folder,
      isTemporary: true,
      isOutline: true,
      // The comparison shows whether it is wrong.
      allowsSuspect: true,
      sharing: store.sharing,
      onDamage: (error, name) => damaged.set(name, error),
      onProgress: () => {
        if (isStopped()) throw new BackupError('unreachable', 'the member is stopping');
        requireSpace();
      },
    });
    // An older base backup has helped out, but the next damage would not be survived.
    for (const error of damaged.values()) throw error;
    const { revision } = restored;
    await untilApplied(options, revision);
    const database = await Database.open({ disk, path: `${restored.snapDirectory}/db` });
    try {
      await disk.removeTree(folder);
      await compareRecords(database, store, revision);
      if (present !== undefined && restored.hasExactState) await compareState(database, present.hashes, options);
    } finally {
      await database.discard(clock, isStopped);
    }
    if (!restored.hasExactState && present !== undefined) {
      throw new BackupError('unreachable', `the backups lack the users, roles and leases of revision ${revision}`);
    }
    const atMs = clock.wallMs();
    const catalog = await catalogOf(options, timeline);
    const format = { key: options.key, compression: options.compression ?? zstd };
    if (catalog !== undefined) await verifyOneBranch(catalog, { target, format }, atMs);
    await storeCheck(target, catalog ?? { timeline, checks: [] }, revision, atMs);
    return { revision, atMs };
  } catch (error) {
    const isWrong = error instanceof BackupError && (error.code === 'different' || error.code === 'damaged');
    await reportDamage(target, timeline, [...damaged.keys()]).catch(() => {});
    if (isWrong) await requestBase(target, timeline, clock.wallMs()).catch(() => {});
    throw error;
  } finally {
    await disk.removeTree(folder);
  }
}

async function presentState({ source, store }: BackupVerifierOptions) {
  const view = await source?.openWithState?.();
  if (view === undefined) return undefined;
  try {
    const entries = new EntryBlocks();
    await view.addState(entries, true);
    const hashes = await store.sharing.turns.pace().run(hashesOf(entries));
    return { position: { revision: view.revision, step: view.step ?? 0 }, hashes };
  } finally {
    view.close();
  }
}

async function catalogOf(
  { target, clusterId, clock }: BackupVerifierOptions,
  { id }: Timeline,
): Promise<Catalog | undefined> {
  return (await readOutlines(target, clusterId, clock)).find(({ timeline }) => timeline.id === id);
}

async function untilStored(options: BackupVerifierOptions, timeline: Timeline, position: Position): Promise<void> {
  const { clock } = options;
  for (const endMs = clock.monotonicMs() + lagMsMax; ; await pause(clock, listEveryMs)) {
    const catalog = await catalogOf(options, timeline);
    const to = catalog && windowsOf(catalog).at(-1)?.to;
    if (to !== undefined && !isBefore(to, position)) return;
    if (clock.monotonicMs() < endMs) continue;
    const newest =
      to === undefined ? 'nothing can be restored' : `the newest recovery point is at revision ${to.revision}`;
    throw new BackupError(
      'unreachable',
      `the backups are behind: the cluster had revision ${position.revision} a minute ago, and ${newest}`,
    );
  }
}

/** Waits until this member has applied a revision that the leader has backed up. */
async function untilApplied({ clock, store }: BackupVerifierOptions, revision: number): Promise<void> {
  for (const endMs = clock.monotonicMs() + lagMsMax; store.revision < revision; await pause(clock, 100)) {
    if (clock.monotonicMs() <= endMs) continue;
    throw new BackupError('different', `this member is at revision ${store.revision}, and the backup at ${revision}`);
  }
}

async function compareState(database: Database, wanted: ReadonlyMap<string, string>, { store }: BackupVerifierOptions) {
  using transaction = database.beginRead();
  const entries = new EntryBlocks();
  const pace = store.sharing.turns.pace();
  await pace.run(addWholeState(entries, transaction));
  for (const [bucket, hash] of await pace.run(hashesOf(entries))) {
    if (wanted.get(bucket) === hash) continue;
    throw new BackupError('different', `the backup has other ${bucketTitles[bucket]} than the cluster`);
  }
}

/** The hash of each bucket of a whole state. */
function* hashesOf(entries: EntryBlocks): Slices<ReadonlyMap<string, string>> {
  const hashes = new Map<string, ReturnType<typeof createHash>>();
  let [hash, count] = [createHash('sha256'), 0];
  for (const block of entries.finish()) {
    for (const { kind, key, value } of readEntries(block)) {
      if (kind === entryKind.bucket) hash = createHash('sha256');
      if (kind === entryKind.bucket) hashes.set(keyText(key), hash);
      else hash.update(`${key.length} ${value.length} `).update(key).update(value);
      if (++count % sliceEntries.max === 0) yield;
    }
  }
  return new Map([...hashes].map(([bucket, each]) => [bucket, each.digest('hex')]));
}
