import { execFile } from 'node:child_process';
import fs from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { NodeClock, NodeDisk } from '@quorate/node-ports';
import { SeededRandom } from '@quorate/ports/simulated';
import { findRealEtcd, realEtcdProgram } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { MemberProcess } from '../../../tools/e2e/src/process/member-process.ts';
import { Database } from './database.ts';
import { hashOf } from './testdata/hash-of.ts';
import { toKey } from './testdata/model.ts';
import { problemsOf } from './testdata/problems-of.ts';

const run = promisify(execFile);
const etcdProgram = findRealEtcd('etcd', '3.5');

interface SnapshotStatus {
  readonly hash: number;
  readonly totalSize: number;
}

async function statusOf(tools: string, file: string): Promise<SnapshotStatus> {
  const { stdout } = await run(path.join(tools, 'etcdutl'), ['snapshot', 'status', file, '-w', 'json']);
  return JSON.parse(stdout) as SnapshotStatus;
}

async function call(etcd: MemberProcess, method: string, body: Record<string, unknown>): Promise<void> {
  const response = await fetch(`${etcd.endpoint}/v3/${method}`, { method: 'POST', body: JSON.stringify(body) });
  expect(response.status).toBe(200);
}

const base64 = (text: string) => Buffer.from(text).toString('base64');

async function putMany(etcd: MemberProcess, count: number, prefix: string): Promise<void> {
  for (let from = 0; from < count; from += 50) {
    const success = Array.from({ length: 50 }, (_, index) => ({
      requestPut: { key: base64(`${prefix}${from + index}`), value: base64('v'.repeat((from + index) % 700)) },
    }));
    await call(etcd, 'kv/txn', { success });
  }
}

/** Rewrites much of the file with our implementation: nested buckets, large values, deletions. */
async function scribble(db: Database): Promise<void> {
  const random = new SeededRandom(7);
  for (let commit = 0; commit < 6; commit++) {
    const tx = db.beginWrite();
    const bucket = tx.createBucketIfMissing('scribble');
    for (let index = 0; index < 500; index++) {
      const key = toKey(`k${random.below(3000)}`);
      if (random.below(3) === 0) {
        bucket.delete(key);
      } else {
        bucket.put(key, random.bytes(random.below(6000)));
      }
    }
    bucket.createBucketIfMissing(toKey('nested')).put(toKey(`n${commit}`), random.bytes(50));
    await tx.commit();
  }
  const tx = db.beginWrite();
  tx.bucket('scribble')?.deleteBucket('nested');
  await tx.commit();
}

it.runIf('path' in etcdProgram)('etcd and its tools read what we wrote, and we read what they wrote', async () => {
  const tools = path.dirname(realEtcdProgram('etcd', '3.5'));
  await using etcd = await MemberProcess.single({ kind: 'etcd' });
  const file = path.join(etcd.dataDir, 'member/snap/db');
  await putMany(etcd, 1500, 'a');
  await call(etcd, 'kv/deleterange', { key: base64('a1'), range_end: base64('a5') });
  await call(etcd, 'kv/compaction', { revision: '20', physical: true });
  await putMany(etcd, 300, 'b');
  await etcd.stop();

  const byEtcd = await statusOf(tools, file);
  const disk = new NodeDisk();
  let db = await Database.open({ disk, path: file });
  expect(await problemsOf(db)).toEqual([]);
  expect(hashOf(db)).toBe(byEtcd.hash);
  expect(db.sizeBytes()).toBe(byEtcd.totalSize);
  await scribble(db);
  const hashScribbled = hashOf(db);
  const sizeScribbled = db.sizeBytes();
  const chunks: Uint8Array[] = [];
  for await (const chunk of (await db.copy()).chunks()) {
    chunks.push(chunk);
  }
  await db.close();
  expect((await statusOf(tools, file)).hash).toBe(hashScribbled);
  const copy = path.join(etcd.folder, 'copy.db');
  await fs.writeFile(copy, chunks);
  expect((await statusOf(tools, copy)).hash).toBe(hashScribbled);

  db = await Database.open({ disk, path: file });
  const tx = db.beginWrite();
  expect(tx.deleteBucket('scribble')).toBe(true);
  await tx.commit();
  await db.defragment({ clock: new NodeClock(), tempPath: `${file}.tmp` });
  await db.close();
  const defragmented = await statusOf(tools, file);
  expect(defragmented.hash).toBe(byEtcd.hash);
  expect(defragmented.totalSize).toBeLessThan(sizeScribbled / 2);

  etcd.restart();
  await etcd.ready();
  await putMany(etcd, 1000, 'c');
  await call(etcd, 'kv/deleterange', { key: base64('b'), range_end: base64('b2') });
  await etcd.stop();
  db = await Database.open({ disk, path: file });
  expect(await problemsOf(db)).toEqual([]);
  const hash = hashOf(db);
  await db.close();
  expect((await statusOf(tools, file)).hash).toBe(hash);
});
