import { Database, type WriteTransaction } from '@quorate/bbolt';
import { parentOf } from '@quorate/ports';
import { ConfState, hexId, mainOf, revisionKey } from '@quorate/protocol';
import { readCompactMarks, restoredRevisionMax, scheduledCompactionKey } from '@quorate/protocol/internal';
import { encodeConfState } from '../cluster/conf-state-json.ts';
import { encodeMember } from '../cluster/member-json.ts';
import { writeAside } from '../database/files.ts';
import { SnapshotError } from '../snapshot-error.ts';
import { dataFingerprint } from './data-fingerprint.ts';
import type { DatabaseOrigin, RestorePlan } from './restore-options.ts';

const text = (words: string): Uint8Array => new TextEncoder().encode(words);

export interface RestoredDatabase {
  /** Of its last commit. */
  readonly transactionId: number;
  /** Undefined for a temporary database. */
  readonly fingerprint: string | undefined;
}

/** Writes the database and sets the new cluster's members, log position and, if requested, revision. */
export async function restoreDatabase(
  plan: RestorePlan,
  origin: DatabaseOrigin,
  path: string,
): Promise<RestoredDatabase> {
  const { disk } = plan;
  await writeAside(disk, path, `${path}.part`, parentOf(path), (file) => origin.fill(file));
  // Commits are synced, although nobody uses the file yet: many unwritten pages would hold up every log on the disk.
  const database = await Database.open({ disk, path });
  try {
    // A file of a few pages without a valid meta looks like an interrupted creation, so the database would create it
    // again.
    if (database.openReport.created) {
      throw new SnapshotError('corrupt', `${origin.name} is not a bbolt database: take another snapshot`);
    }
    await origin.complete?.(database);
    using transaction = database.beginWrite();
    replaceMembership(transaction, plan);
    setLogPosition(transaction, plan);
    checkRevision(transaction, plan, origin);
    if (plan.bumpRevision > 0) bumpRevision(transaction, plan.bumpRevision);
    await transaction.commit();
    using result = database.beginRead();
    // Asking the disk lets the event loop turn, and a restore has no clock to do that with.
    const fingerprint = plan.isTemporary ? undefined : await dataFingerprint(result, () => disk.kind(path));
    await database.freed();
    return { transactionId: result.transactionId, fingerprint };
  } finally {
    await database.close();
  }
}

function replaceMembership(transaction: WriteTransaction, { members }: RestorePlan): void {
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
function setLogPosition(transaction: WriteTransaction, { members }: RestorePlan): void {
  const meta = transaction.createBucketIfMissing('meta');
  meta.put(text('consistent_index'), bigEndian64(members.length));
  meta.put(text('term'), bigEndian64(1));
  const confState = ConfState.create({ voters: members.map(({ id }) => id) });
  meta.put(text('confState'), text(encodeConfState(confState)));
}

function checkRevision(transaction: WriteTransaction, plan: RestorePlan, origin: DatabaseOrigin): void {
  const cursor = transaction.bucket('key')?.cursor();
  const { scheduled = 0, finished = 0 } = readCompactMarks({ get: (name, key) => transaction.bucket(name)?.get(key) });
  const revision = Math.max(cursor?.last() ? mainOf(cursor.key) : 0, scheduled, finished);
  if (revision + plan.bumpRevision <= restoredRevisionMax) return;
  throw new SnapshotError(
    'invalid-option',
    revision > restoredRevisionMax
      ? `${origin.name} has a revision of about ${revision}, and Quorate restores at most ${restoredRevisionMax}`
      : `--bump-revision must not raise the revision above ${restoredRevisionMax}: choose a smaller one, such as 1000000000`,
  );
}

/** Adds an empty record at a much higher revision and schedules a compaction of everything before it. */
function bumpRevision(transaction: WriteTransaction, by: number): void {
  const keys = transaction.createBucketIfMissing('key');
  const cursor = keys.cursor();
  const latest = cursor.last() ? mainOf(cursor.key) : 0;
  const bumped = revisionKey(latest + by, 0);
  keys.put(bumped, new Uint8Array(0));
  transaction.createBucketIfMissing('meta').put(scheduledCompactionKey, bumped);
}

function bigEndian64(value: number): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigUint64(0, BigInt(value));
  return bytes;
}
