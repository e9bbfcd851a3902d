import assert from 'node:assert/strict';
import { join } from 'node:path';
import { Database, type WriteBucket } from '@quorate/bbolt';
import { NodeDisk } from '@quorate/node-ports';
import { Etcdctl } from '../etcdctl/etcdctl.ts';
import type { MemberProcess } from '../process/member-process.ts';

/** Stops a member that is up to date, and changes the value of its latest record. All checksums stay valid. */
export async function stopAndChange(member: MemberProcess): Promise<void> {
  assert.notEqual(await new Etcdctl('3.5', [member.endpoint]).output(['get', 'k']), '');
  await stopAndEdit(member, 'key', (bucket) => {
    const cursor = bucket.cursor();
    cursor.last();
    const [key, value] = [cursor.key.slice(), (cursor.value as Uint8Array).slice()];
    // Without a lease, a record ends with its value.
    value[value.length - 1] = (value.at(-1) as number) ^ 1;
    bucket.put(key, value);
  });
}

/** Stops a member, and changes one bucket of its database. */
export async function stopAndEdit(member: MemberProcess, name: string, edit: (bucket: WriteBucket) => void) {
  await member.stop();
  const db = await Database.open({ disk: new NodeDisk(), path: join(member.dataDir, 'member/snap/db') });
  const tx = db.beginWrite();
  edit(tx.createBucketIfMissing(name));
  await tx.commit();
  await db.close();
}
