import { readFile } from 'node:fs/promises';
import { SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Database } from './database.ts';
import { hashOf } from './testdata/hash-of.ts';
import { mutate } from './testdata/history.ts';
import { ModelBucket, toText } from './testdata/model.ts';
import { problemsOf } from './testdata/problems-of.ts';

it('a snapshot that etcd 3.5 saved is read and written', async () => {
  const disk = new SimulatedDisk();
  disk.place('d/db', await readFile(new URL('testdata/etcd-3.5-snapshot.db', import.meta.url)));
  const db = await Database.open({ disk, path: 'd/db' });
  expect(await problemsOf(db)).toEqual([]);
  expect(hashOf(db).toString(16)).toBe('6dc0a0d0');
  expect(db.beginRead().bucketNames().map(toText)).toEqual(
    'alarm auth authRoles authUsers cluster key lease members members_removed meta'.split(' '),
  );
  const model = new ModelBucket();
  const tx = db.beginWrite();
  const shape = {
    keySpace: 500,
    valueBytesMax: 500,
    deleteShare: 10,
    bucketShare: 2,
    increasing: false,
    nextIncreasing: 0,
  };
  mutate(tx, model, 500, shape, new SeededRandom(1));
  await tx.commit();
  expect(await problemsOf(db)).toEqual([]);
  await db.close();
});
