import { Database, type ReadTransaction, type WriteTransaction } from '@quorate/bbolt';
import { parentOf } from '@quorate/ports';
import { ConfState } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import { encodeConfState } from '../cluster/conf-state-json.ts';
import { encodeMember } from '../cluster/member-json.ts';
import { writeAside } from '../database/files.ts';
import { SnapshotError } from '../snapshot-error.ts';
import { dataFingerprint, FingerprintScan, raiseSuffix } from './data-fingerprint.ts';
import { derivedCluster, describedCluster, type NewCluster, withNewIds } from './new-cluster.ts';
import type { OldMember } from './old-member.ts';
import type { DatabaseOrigin, NewMemberOptions } from './restore-options.ts';
import { compactsAll, type RestoredRevision, raiseRevision } from './restored-revision.ts';
import { readStoredMembers } from './stored-members.ts';

const text = (words: string): Uint8Array => new TextEncoder().encode(words);

export interface RestoredDatabase extends NewCluster {
  /** Of its last commit. */
  readonly transactionId: number;
  /** Undefined for a temporary database. */
  readonly fingerprint: string | undefined;
  readonly revisions: RestoredRevision;
  /** The snapshot's members that the new cluster lacks. */
  readonly leftOut: readonly ClusterMember[];
}

/** Writes the database and sets the new cluster's revision, members and log position. */
export async function restoreDatabase(
  options: NewMemberOptions,
  origin: DatabaseOrigin,
  path: string,
  old: OldMember | undefined,
): Promise<RestoredDatabase> {
  const { disk } = options;
  await writeAside(disk, path, `${path}.part`, parentOf(path), (file) => origin.fill(file));
  // Opening checks every page of the copy. That pass also makes the fingerprint, unless the records will change.
  const scan = options.isTemporary || origin.complete ? undefined : new FingerprintScan(compactsAll(options));
  // Commits are synced, although nobody uses the file yet: many unwritten pages would hold up every log on the disk.
  const database = await Database.open({ disk, path }, scan);
  try {
    // A file of a few pages without a valid meta looks like an interrupted creation, so the database would create it
    // again.
    if (database.openReport.created) {
      throw new SnapshotError('corrupt', `${origin.name} is not a bbolt database: take another snapshot`);
    }
    const stored = inRead(database, readStoredMembers);
    const described = describedCluster(options);
    const chosen = described ?? derivedCluster(options, origin.name, stored, old);
    await origin.complete?.(database);
    const isAlone = chosen.members.length === 1;
    const highestRevision = Math.max(origin.highestRevision ?? 0, old?.revision ?? 0);
    const facts = { name: origin.name, isAlone, highestRevision };
    const revisions = await inWrite(database, (transaction) => raiseRevision(transaction, options, facts));
    const data = options.isTemporary ? undefined : await fingerprintOf(database, options, path, scan);
    const fingerprint = data !== undefined && revisions.awaitsRaise ? `${data}${raiseSuffix}` : data;
    const cluster = described ?? withNewIds(chosen, options, stored, fingerprint);
    await inWrite(database, (transaction) => {
      replaceMembership(transaction, cluster);
      setLogPosition(transaction, cluster);
    });
    await database.freed();
    const isKept = ({ name }: ClusterMember) => cluster.members.some((member) => member.name === name);
    const leftOut = [...stored.voters, ...stored.others].filter((member) => !isKept(member));
    const transactionId = inRead(database, (transaction) => transaction.transactionId);
    return { ...cluster, transactionId, fingerprint, revisions, leftOut };
  } finally {
    await database.close();
  }
}

function inRead<Result>(database: Database, read: (transaction: ReadTransaction) => Result): Result {
  using transaction = database.beginRead();
  return read(transaction);
}

async function inWrite<Result>(database: Database, write: (transaction: WriteTransaction) => Result): Promise<Result> {
  using transaction = database.beginWrite();
  const result = write(transaction);
  await transaction.commit();
  return result;
}

async function fingerprintOf(
  database: Database,
  { disk }: NewMemberOptions,
  path: string,
  scan: FingerprintScan | undefined,
): Promise<string> {
  using transaction = database.beginRead();
  // Asking the disk lets the event loop turn, and a restore has no clock to do that with.
  return scan?.fingerprint(transaction) ?? (await dataFingerprint(transaction, () => disk.kind(path)));
}

function replaceMembership(transaction: WriteTransaction, { members }: NewCluster): void {
  for (const name of ['members', 'members_removed']) transaction.deleteBucket(name);
  transaction.createBucketIfMissing('members_removed');
  const bucket = transaction.createBucketIfMissing('members');
  for (const member of members) bucket.put(text(hexId(member.id)), text(encodeMember(member)));
}

/**
 * The new log begins with one entry per member, in term 1, and the database's position is that of the last one. The
 * voters are written too. etcd 3.5 leaves those of the old cluster here and reads the `.snap` file instead, but later
 * versions read them from here.
 */
function setLogPosition(transaction: WriteTransaction, { members }: NewCluster): void {
  const meta = transaction.createBucketIfMissing('meta');
  meta.put(text('consistent_index'), bigEndian64(members.length));
  meta.put(text('term'), bigEndian64(1));
  const confState = ConfState.create({ voters: members.map(({ id }) => id) });
  meta.put(text('confState'), text(encodeConfState(confState)));
}

function bigEndian64(value: number): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigUint64(0, BigInt(value));
  return bytes;
}
