import { Database, type WriteTransaction } from '@quorate/bbolt';
import { NodeClock } from '@quorate/node-ports';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { KeyValue, LeaseRecord, WalMetadata } from '@quorate/protocol';
import { revisionKey } from '@quorate/protocol/conventions';
import { readWal } from '@quorate/wal';
import { expect, it } from 'vitest';
import { decodeLogIdentity, encodeLogIdentity } from '../cluster/log-identity.ts';
import { makeSmallDatabase } from '../testdata/small-database.ts';
import { dataFingerprint, emptyFingerprint } from './data-fingerprint.ts';
import type { RestoreOptions } from './restore-options.ts';
import { restoreSnapshot } from './restore-snapshot.ts';

type Change = (transaction: WriteTransaction) => void;

const put =
  (bucket: string, key: string | Uint8Array, value: string | Uint8Array): Change =>
  (transaction) =>
    transaction.createBucketIfMissing(bucket).put(Buffer.from(key), Buffer.from(value));
const lease = (ttl: number, remainingTtl = 0) =>
  put('lease', 'id', LeaseRecord.encode(LeaseRecord.create({ id: 7n, ttl, remainingTtl })));
const authRevision = (revision: number) => put('auth', 'authRevision', Uint8Array.of(0, 0, 0, 0, 0, 0, 0, revision));
const compactionBegun = put('meta', 'scheduledCompactRev', revisionKey(5, 0));
const compactionDone: Change = (transaction) => {
  for (const name of ['scheduledCompactRev', 'finishedCompactRev']) put('meta', name, revisionKey(5, 0))(transaction);
  for (const revision of [2, 3]) transaction.bucket('key')?.delete(revisionKey(revision, 0));
};
const bump = (bumpRevision: number) => ({ bumpRevision, markCompacted: true });

/** Restores a small database after some changes, and returns the fingerprint in the new log. */
async function restored(changes: Change[] = [], options: Partial<RestoreOptions> = {}): Promise<string | undefined> {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('/d');
  await makeSmallDatabase(disk, '/d/db');
  const database = await Database.open({ disk, path: '/d/db' });
  for (const change of [lease(60), ...changes]) {
    using transaction = database.beginWrite();
    change(transaction);
    await transaction.commit();
  }
  await database.close();
  await restoreSnapshot({
    disk,
    snapshotPath: '/d/db',
    skipHashCheck: true,
    dataDirectory: '/data',
    bumpRevision: 0,
    ...options,
  });
  const { metadata } = await readWal({ disk, directory: '/data/member/wal', from: { index: 0, term: 0 } });
  return decodeLogIdentity(metadata).fingerprint;
}

const otherValue = { key: Buffer.from('a'), value: Buffer.from('3'), createRevision: 2, modRevision: 4, version: 1 };

it.each<[string, Change]>([
  ['a value', put('key', revisionKey(4, 0), KeyValue.encode(KeyValue.create(otherValue)))],
  ['a password', put('authUsers', 'root', 'other')],
  ['a role', put('authRoles', 'reader', 'x')],
  ['authentication', put('auth', 'authEnabled', Uint8Array.of(1))],
  ['the revision of tokens', authRevision(2)],
  ['a lease', lease(61)],
  ['an alarm', put('alarm', 'no space', '')],
  ['a compaction', compactionBegun],
])('%s changes the fingerprint', async (_what, change) => {
  expect(await restored([change])).not.toBe(await restored());
});

it('so does the amount by which the revision is raised', async () => {
  expect(new Set([await restored(), await restored([], bump(10)), await restored([], bump(11))]).size).toBe(3);
});

it.each<[string, Change]>([
  ['the position in the old log', put('meta', 'consistent_index', new Uint8Array(8))],
  ['the old members', put('members', 'ef', '{}')],
  ['the version of the old cluster', put('cluster', 'clusterVersion', '3.5.0')],
  ['the remaining time of a lease', lease(60, 12)],
  ['a default that is written out', authRevision(1)],
  ['an empty bucket', (transaction) => void transaction.createBucketIfMissing('authRoles')],
])('%s does not change the fingerprint', async (_what, change) => {
  expect(await restored([change])).toBe(await restored());
});

it('nor does the progress of a compaction', async () => {
  expect(await restored([compactionDone])).toBe(await restored([compactionBegun]));
  expect(await restored([compactionDone], bump(10))).toBe(await restored([], bump(10)));
});

it('nor does the layout of the pages, and much data is read in slices', async () => {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('/d');
  const database = await Database.open({ disk, path: '/d/db' });
  {
    using transaction = database.beginWrite();
    for (let revision = 2; revision < 1000; revision++)
      put('key', revisionKey(revision, 0), 'v'.repeat(999))(transaction);
    await transaction.commit();
  }
  let pauses = 0;
  const fingerprint = async () => {
    using transaction = database.beginRead();
    return await dataFingerprint(transaction, async () => pauses++);
  };
  const before = await fingerprint();
  expect(pauses).toBe(1);
  await database.defragment({ clock: new NodeClock(), tempPath: '/d/new' });
  expect(await fingerprint()).toBe(before);
  await database.close();
});

it('a temporary database gets none', async () => {
  expect(await restored([], { isTemporary: true })).toBeUndefined();
});

it('fingerprints and their place in the log stay the same from release to release', async () => {
  expect([emptyFingerprint, await restored([compactionBegun])]).toMatchInlineSnapshot(`
    [
      "revision=1,compacted=0,keys=e3b0c44298fc1c14,leases=b544a768,auth=6297a11e,alarms=5e94ec13",
      "revision=5,compacted=5,keys=6ae679fb2621f2b9,leases=d78821db,auth=ea63a888,alarms=5e94ec13",
    ]
  `);
  const metadata = encodeLogIdentity({ nodeId: 1n, clusterId: 2n, fingerprint: 'ab' });
  expect(Buffer.from(metadata).toString('hex')).toBe('08011002c23e026162');
  expect(WalMetadata.decode(metadata)).toEqual({ nodeId: 1n, clusterId: 2n });
});
