import { Database } from '@quorate/bbolt';
import { DamagedFile, endOfKeys, type Page } from '@quorate/bbolt/pages';
import type { Disk } from '@quorate/ports';
import { finishedCompactionKey, revisionKey, scheduledCompactionKey } from '@quorate/protocol/conventions';
import { saveDatabaseSnapshot } from '../database/save-snapshot.ts';
import { snapshotBlobs } from '../database/snapshot-blobs.ts';
import { SnapshotError } from '../snapshot-error.ts';
import { findCommits } from './find-commits.ts';
import { describeBuckets, type MergedBucket, mergeBuckets } from './merge-buckets.ts';
import { endOf, gapsOf, type MergedHistory, mergeHistories, sortRecords } from './merge-histories.ts';
import { bytesOf, type FoundRecord, type History, readHistories, readStrays } from './read-history.ts';
import type { SalvageFinding, SalvageReport } from './salvage-report.ts';
import { requireSameCluster } from './same-cluster.ts';

/** Bytes of records in one commit of the new database. They are in memory until then. */
const commitBytes = 8 * 1024 * 1024;

/**
 * Writes a snapshot to `output` from what is left of databases or snapshots of one cluster, and reports what it lacks.
 * The inputs are not changed. Their keys are held in memory, but not their values. Rejects with `not-empty` if the
 * output exists, `invalid-option` if the files are of different clusters, and `corrupt` if nothing can be read.
 */
export async function salvageSnapshot(disk: Disk, inputs: readonly string[], output: string): Promise<SalvageReport> {
  for (const path of [output, `${output}.part`, `${output}.tmp`]) {
    if ((await disk.kind(path)) !== undefined) throw new SnapshotError('not-empty', `${path} exists already`);
  }
  const files: DamagedFile[] = [];
  try {
    for (const path of new Set(inputs)) files.push(await DamagedFile.open(disk, path));
    const { history, buckets, report } = salvage(files);
    await writeSnapshot(disk, output, history, buckets);
    return report;
  } finally {
    for (const file of files) await file[Symbol.asyncDispose]();
  }
}

function salvage(files: readonly DamagedFile[]) {
  const records: FoundRecord[] = [];
  const found = files.map((file) => ({ file, ...findCommits(file) }));
  const histories = found.flatMap(({ commits }) => readHistories(commits, records));
  sortRecords(records);
  requireSameCluster(histories, records);

  // Nothing shows that a file without any commit is of the same cluster as the others.
  const usable = found.filter(({ commits }) => commits.length > 0 || files.length === 1);
  const cutShort = found.filter(({ hasLatest }) => !hasLatest).map(({ file }) => file);
  let end = endOf(histories);
  for (const { file, hasLatest } of usable) {
    const gaps = gapsOf(histories, hasLatest ? end : endOfKeys);
    const before = records.length;
    if (gaps.ranges.length > 0) readStrays(file, gaps, records);
    // They are what is left of a later commit.
    if (!hasLatest && records.slice(before).some(({ position }) => position >= end)) end = endOfKeys;
  }
  if (histories.length + records.length === 0) {
    throw new SnapshotError(
      'corrupt',
      `nothing of an etcd database can be read in ${files.map(({ path }) => path).join(' or ')}`,
    );
  }
  sortRecords(records);
  const history = mergeHistories(histories, records, end);
  const buckets = mergeBuckets(found.flatMap(({ commits }) => commits).sort((left, right) => right.index - left.index));
  return { history, buckets, report: reportOf(history, buckets, histories, cutShort) };
}

function reportOf(
  history: MergedHistory,
  buckets: ReadonlyMap<string, MergedBucket>,
  histories: readonly History[],
  cutShort: readonly DamagedFile[],
): SalvageReport {
  const { revision, compactRevision, unreadableRevisions, live } = history;
  const { findings, doubts, notes } = describeBuckets(buckets);
  const states = new Map(history.states);
  const { entries, unknown } = buckets.get('lease') as MergedBucket;
  const lostLeases = new Set<string>();
  for (const { key, lease } of live.filter(({ lease }) => lease !== 0n)) {
    const id = BigInt.asUintN(64, lease).toString(16).padStart(16, '0');
    const stored = Buffer.from(id, 'hex').toString('latin1');
    if (states.has(key) || entries.has(stored) || !unknown.has(stored)) continue;
    lostLeases.add(id);
    states.set(key, 'unleased');
  }
  for (const id of lostLeases) findings.push({ kind: 'lease', name: bytesOf(id), state: 'lost' });
  for (const key of [...states.keys()].sort()) {
    findings.push({ kind: 'key', name: bytesOf(key), state: states.get(key) as SalvageFinding['state'] });
  }
  for (const { path } of cutShort) {
    doubts.push(`${path} has a damaged meta or root page, so it may have had changes after revision ${revision}.`);
  }
  if (history.usesRemains)
    notes.push('Lost and outdated keys were read from damaged pages, so a name may be misspelt.');
  for (const path of new Set(histories.filter(({ root }) => root.rootChecksum === 0).map(({ file }) => file.path))) {
    notes.push(`${path} lacks checksums, as etcd's files do. Damage inside its keys and values cannot be seen.`);
  }
  const isComplete = history.isComplete && findings.length === 0 && doubts.length === 0;
  return { revision, compactRevision, keyCount: live.length, isComplete, findings, unreadableRevisions, doubts, notes };
}

async function writeSnapshot(
  disk: Disk,
  output: string,
  { records, compactRevision }: MergedHistory,
  buckets: ReadonlyMap<string, MergedBucket>,
): Promise<void> {
  const path = `${output}.tmp`;
  const database = await Database.open({ disk, path, noSync: true });
  try {
    await copyRecords(database, records);
    using transaction = database.beginWrite();
    for (const [name, { entries }] of buckets) {
      const bucket = transaction.createBucketIfMissing(bytesOf(name));
      for (const [key, value] of entries) bucket.put(bytesOf(key), value);
    }
    for (const key of compactRevision > 0 ? [scheduledCompactionKey, finishedCompactionKey] : []) {
      transaction.bucket('meta')?.put(key, revisionKey(compactRevision, 0));
    }
    await transaction.commit();
    const blobs = async function* () {
      for await (const { blob } of snapshotBlobs(await database.copy())) yield blob;
    };
    await saveDatabaseSnapshot(disk, output, blobs());
  } finally {
    await database.close().finally(() => disk.remove(path));
  }
}

async function copyRecords(database: Database, records: readonly FoundRecord[]): Promise<void> {
  const leaves = new Map<unknown, Page | undefined>();
  let next = 0;
  do {
    using transaction = database.beginWrite();
    const bucket = transaction.createBucketIfMissing('key');
    bucket.fillPercent = 0.9;
    for (let bytes = 0; next < records.length && bytes < commitBytes; next++) {
      const { origin, index } = records[next] as FoundRecord;
      const { file, page } = origin;
      if (!leaves.has(origin)) {
        leaves.set(origin, 'bytes' in page ? page : file.page(page));
        bytes += leaves.get(origin)?.bytes.length ?? 0;
      }
      const leaf = leaves.get(origin);
      if (leaf === undefined)
        throw new SnapshotError(
          'corrupt',
          `page ${page.id} of ${file.path} cannot be read again: copy the file to a good disk first`,
        );
      bucket.put(leaf.key(index), leaf.value(index));
    }
    leaves.clear();
    await transaction.commit();
  } while (next < records.length);
}
