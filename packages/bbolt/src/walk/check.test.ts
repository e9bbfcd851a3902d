import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Database } from '../database.ts';
import { dropChecksums } from '../testdata/drop-checksums.ts';
import { toKey } from '../testdata/model.ts';
import { problemsOf } from '../testdata/problems-of.ts';
import type { Reader } from '../transaction/reader.ts';

const path = 'd/db';
const pageSize = 1024;

/** A database whose bucket `key` has a branch with many leaves. Also returns the branch's page. */
async function makeDatabase(keys = 100): Promise<{ disk: SimulatedDisk; db: Database; branch: number }> {
  const disk = new SimulatedDisk();
  disk.place('d/other', new Uint8Array(0));
  const db = await Database.open({ disk, path, pageSize });
  for (let commit = 0; commit < 3; commit++) {
    const tx = db.beginWrite();
    for (let index = 0; index < keys; index++) {
      tx.createBucketIfMissing('key').put(toKey(`key ${1000 + index}`), new Uint8Array(50).fill(commit));
    }
    await tx.commit();
  }
  const reader = db.beginRead() as Reader;
  const branch = (reader.bucket('key') as unknown as { tree: { rootId: number } }).tree.rootId;
  reader.close();
  return { disk, db, branch };
}

/**
 * Changes the closed file and reopens it, because the check reads from disk only the pages that are not in the cache.
 */
async function checkAfter(change: (file: Buffer, branch: number) => void, keys?: number): Promise<string[]> {
  const { disk, db, branch } = await makeDatabase(keys);
  await db.close();
  const file = Buffer.from(disk.contents(path) as Uint8Array);
  change(file, branch);
  // This simulates a bug that writes a bad page, not a disk that damages a good one.
  dropChecksums(file, pageSize);
  disk.place(path, file);
  const damaged = await Database.open({ disk, path, readOnly: true });
  const problems = await problemsOf(damaged);
  await damaged.close();
  return problems;
}

const childAt = (branch: number, index: number) => branch * pageSize + 16 + index * 16 + 8;

it('an intact database has no problems', async () => {
  expect(await checkAfter(() => undefined)).toEqual([]);
});

it('a page with two parents is found', async () => {
  const problems = await checkAfter((file, branch) => {
    file.writeUInt32LE(file.readUInt32LE(childAt(branch, 1)), childAt(branch, 2));
  });
  expect(problems.join('\n')).toMatch(/page \d+ is referred to more than once/);
});

it('swapped leaves are found', async () => {
  const problems = await checkAfter((file, branch) => {
    const first = file.readUInt32LE(childAt(branch, 1));
    file.writeUInt32LE(file.readUInt32LE(childAt(branch, 2)), childAt(branch, 1));
    file.writeUInt32LE(first, childAt(branch, 2));
  });
  expect(problems.join('\n')).toMatch(/does not begin with the key that its parent gives/);
  expect(problems.join('\n')).toMatch(/holds keys that its parent places in the page after it/);
});

it('a leaf in the place of its parent is found', async () => {
  const problems = await checkAfter((file, root) => {
    const parent = file.readUInt32LE(childAt(root, 1));
    file.writeUInt32LE(file.readUInt32LE(childAt(parent, 0)), childAt(root, 1));
  }, 1000);
  expect(problems.join('\n')).toMatch(/page \d+ is at a depth that has both leaves and branches/);
});

it('a child page of the wrong type is found', async () => {
  const problems = await checkAfter((file, branch) => {
    file.writeUInt16LE(0x10, file.readUInt32LE(childAt(branch, 1)) * pageSize + 8);
  });
  expect(problems.join('\n')).toMatch(/its type is 0x10, not branch or leaf/);
});

it('a page lost to both the tree and the free pages, and one claimed by both, are found', async () => {
  const { db, branch } = await makeDatabase();
  db.beginWrite().rollback();
  const reader = db.beginRead() as Reader;
  const { free } = reader.store;
  reader.close();
  const lost = free.allocate(1, reader.meta.highWater);
  expect(lost).toBeGreaterThanOrEqual(2);
  free.addFree(branch);
  expect(await problemsOf(db)).toEqual(
    expect.arrayContaining([`page ${branch} is in use, but listed as free`, `page ${lost} is neither in use nor free`]),
  );
});

it('a check allows writes and covers the state at its start', async () => {
  const { db } = await makeDatabase();
  const problems = db.check({
    clock: { monotonicMs: () => Number.POSITIVE_INFINITY, nextTurn: setImmediate } as never,
  });
  const found = (async () => {
    const sentences: string[] = [];
    for await (const problem of problems) {
      sentences.push(problem);
    }
    return sentences;
  })();
  for (let commit = 0; commit < 20; commit++) {
    const tx = db.beginWrite();
    for (let index = 0; index < 30; index++) {
      tx.bucket('key')?.put(toKey(`key ${1000 + index * 3}`), new Uint8Array(60).fill(commit));
    }
    await tx.commit();
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(await found).toEqual([]);
});
