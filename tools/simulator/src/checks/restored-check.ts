import { Database } from '@quorate/bbolt';
import { crc32c } from '@quorate/crc32c';
import { Backend, Store } from '@quorate/mvcc-store';
import { SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { KeyValue } from '@quorate/protocol';
import { isTombstoneKey, revisionKey } from '@quorate/protocol/conventions';
import { restoreSnapshot } from '@quorate/snapshot';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { outcome } from './backup-check.ts';
import { Violation } from './violation.ts';

const bumpRevision = 1_000;
const snapshotPath = '/snapshot.db';

/**
 * Restores a member's database as after a disaster, with an increased revision and everything before it marked as
 * compacted, and checks that its hash is the one that etcd has after the same restore. Throws a Violation.
 */
export async function checkRestored(machine: SimulatedMember): Promise<void> {
  const disk = new SimulatedDisk();
  disk.place(snapshotPath, machine.disk.contents('/data/member/snap/db') ?? new Uint8Array(0));
  const expected = await expectedHash(disk);
  await restoreSnapshot({
    disk,
    snapshotPath,
    skipHashCheck: true,
    dataDirectory: '/restored',
    bumpRevision,
    markCompacted: true,
  });
  const clock = new VirtualClock();
  const database = await Database.open({ disk, path: '/restored/member/snap/db' });
  const backend = new Backend({ database, clock, onFailure: () => {} });
  const store = await outcome(Store.open({ backend, clock }), clock);
  await clock.advance(10_000);
  const { hash } = await outcome(store.hashKv(0), clock);
  await outcome(store.close(), clock);
  await outcome(backend.close(), clock);
  await database.close();
  if (hash === expected) return;
  throw new Violation('a restored snapshot is hashed as in etcd', `${machine.name}: ${hash}, not ${expected}`);
}

/**
 * The hash by etcd's rules: the latest record of each key that is no tombstone, which only the record's key tells, and
 * then the empty record that increases the revision.
 */
async function expectedHash(disk: SimulatedDisk): Promise<number> {
  const database = await Database.open({ disk, path: snapshotPath, readOnly: true });
  const latest = new Map<string, readonly [Uint8Array, Uint8Array]>();
  let revision = 0n;
  {
    using transaction = database.beginRead();
    transaction.bucket('key')?.forEach((recordKey, kv = new Uint8Array(0)) => {
      const key = Buffer.from(KeyValue.decode(kv).key).toString('latin1');
      revision = Buffer.from(recordKey).readBigUInt64BE();
      // Sets it anew, so that the records remain in the order of their revisions.
      latest.delete(key);
      if (!isTombstoneKey(recordKey)) latest.set(key, [recordKey.slice(), kv.slice()]);
    });
  }
  await database.close();
  let hash = crc32c(Buffer.from('key'));
  for (const [recordKey, kv] of latest.values()) hash = crc32c(kv, crc32c(recordKey, hash));
  return crc32c(revisionKey(Number(revision) + bumpRevision, 0), hash);
}
