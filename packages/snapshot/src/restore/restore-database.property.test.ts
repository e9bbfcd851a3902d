import { createHash } from 'node:crypto';
import { Database } from '@quorate/bbolt';
import { Page } from '@quorate/bbolt/pages';
import { SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';
import { DecodeError, KeyValue } from '@quorate/protocol';
import {
  finishedCompactionKey,
  isTombstoneKey,
  mainOf,
  revisionKey,
  scheduledCompactionKey,
  tombstoneKey,
} from '@quorate/protocol/conventions';
import { readWal } from '@quorate/wal';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeLogIdentity } from '../cluster/log-identity.ts';
import { dataFingerprint } from './data-fingerprint.ts';
import type { RestoreOptions } from './restore-options.ts';
import { restoreSnapshot } from './restore-snapshot.ts';

const numRuns = process.env.QUORATE_CASES === 'many' ? 1000 : 20;
const pageSize = 1024;

type StoredRecord = readonly [name: Uint8Array, content: Uint8Array];

/** Puts, deletions and the empty records of earlier restores. Most values are small, and some fill many pages. */
function drawRecords(seed: number, count: number): StoredRecord[] {
  const random = new SeededRandom(seed);
  return Array.from({ length: count }, (_, index) => {
    const [main, sub] = [2 + (index >> 1), index & 1];
    const key = Buffer.from(`key ${random.below(1 + (count >> 2))}`);
    if (random.chance(2)) return [revisionKey(main, sub), new Uint8Array(0)];
    if (random.chance(15)) return [tombstoneKey(main, sub), KeyValue.encode(KeyValue.create({ key }))];
    const value = random.bytes(random.below(random.chance(3) ? 9000 : 300));
    return [revisionKey(main, sub), KeyValue.encode(KeyValue.create({ key, value, modRevision: main }))];
  });
}

async function fileOf(records: readonly StoredRecord[], marks: readonly StoredRecord[] = []): Promise<Uint8Array> {
  const disk = new SimulatedDisk();
  const database = await Database.open({ disk, path: '/db', pageSize });
  using transaction = database.beginWrite();
  for (const record of records) transaction.createBucketIfMissing('key').put(...record);
  for (const mark of marks) transaction.createBucketIfMissing('meta').put(...mark);
  await transaction.commit();
  const sizeBytes = database.sizeBytes();
  await database.close();
  return (disk.contents('/db') as Uint8Array).slice(0, sizeBytes);
}

/** The positions of the pages of a file from a single commit, without the metas and the two pages of a new file. */
function pagesInUse(file: Uint8Array): number[] {
  const view = Buffer.from(file);
  const positions: number[] = [];
  for (let at = 4 * pageSize; at < file.length; at += (view.readUInt32LE(at + 12) + 1) * pageSize) positions.push(at);
  return positions;
}

/** Makes such a file like one of etcd's: no checksums in the metas, at the ends of pages, or for the buckets' roots. */
function dropChecksums(file: Uint8Array): void {
  for (const meta of [0, pageSize]) file.fill(0, meta + 80, meta + 88);
  for (const at of pagesInUse(file)) {
    const page = new Page(file.slice(at, at + pageSize), 1, 0);
    const end = at + ((page.words[3] as number) + 1) * pageSize;
    file.fill(0, end - 8, end);
    for (let index = 0; index < page.count; index++) {
      const hasRootPage = page.isBucket(index) && page.value(index).length === 20;
      if (hasRootPage) file.fill(0, at + page.valueEnd(index) - 4, at + page.valueEnd(index));
    }
  }
}

/** The hash is right, so it does not give away damage. */
function diskWith(file: Uint8Array): SimulatedDisk {
  const disk = new SimulatedDisk();
  disk.place('/d/snapshot', Buffer.concat([file, createHash('sha256').update(file).digest()]));
  return disk;
}

const restore = (disk: SimulatedDisk, options: Partial<RestoreOptions> = {}) =>
  restoreSnapshot({ disk, snapshotPath: '/d/snapshot', dataDirectory: '/data', ...options });

/** The definition of `keys=` in a fingerprint. */
function plainKeysHash(records: readonly StoredRecord[], compacted: number): string {
  const hash = createHash('sha256');
  const seen = new Set<string>();
  for (const [name, content] of records.toReversed()) {
    if (content.length === 0) continue;
    if (mainOf(name) <= compacted) {
      const key = KeyValue.decode(content).key.join();
      const isDropped = seen.has(key) || isTombstoneKey(name);
      seen.add(key);
      if (isDropped) continue;
    }
    const lengths = Buffer.alloc(8);
    lengths.writeUInt32BE(name.length, 0);
    lengths.writeUInt32BE(content.length, 4);
    hash.update(lengths).update(name).update(content);
  }
  return hash.digest('hex').slice(0, 16);
}

it('a restore notes the fingerprint that its database has, and that follows from the records', async () => {
  const cases = fc.record({
    seed: fc.nat(),
    count: fc.constantFrom<number>(0, 3, 100, 1500),
    mark: fc.constantFrom(undefined, scheduledCompactionKey, finishedCompactionKey),
    markPercent: fc.nat(100),
    isOfEtcd: fc.boolean(),
    options: fc.constantFrom<Partial<RestoreOptions>>(
      {},
      { nowMs: Date.UTC(2027, 0) },
      { bumpRevision: 7 },
      { bumpRevision: 0 },
      { bumpRevision: 0, markCompacted: true },
    ),
  });
  const common = { seed: 1, count: 1500, mark: scheduledCompactionKey, markPercent: 50, isOfEtcd: true };
  const examples = [{}, { bumpRevision: 0 }, { bumpRevision: 0, markCompacted: true }].map(
    (options): [typeof common & { options: typeof options }] => [{ ...common, options }],
  );
  const property = fc.asyncProperty(cases, async ({ seed, count, mark, markPercent, isOfEtcd, options }) => {
    const records = drawRecords(seed, count);
    const marked = mark ? Math.floor((count * markPercent) / 200) : 0;
    const file = await fileOf(records, mark && [[mark, revisionKey(marked, 0)]]);
    if (isOfEtcd) dropChecksums(file);
    const disk = diskWith(file);
    const { revisions } = await restore(disk, options);
    const { metadata } = await readWal({ disk, directory: '/data/member/wal', from: { index: 0, term: 0 } });
    const { fingerprint } = decodeLogIdentity(metadata);
    expect(fingerprint).toContain(`keys=${plainKeysHash(records, revisions.isCompacted ? revisions.to : marked)},`);

    const database = await Database.open({ disk, path: '/data/member/snap/db' });
    {
      using transaction = database.beginRead();
      const ofDatabase = await dataFingerprint(transaction, async () => {});
      expect(fingerprint).toBe(revisions.awaitsRaise ? `${ofDatabase},raise` : ofDatabase);
    }
    await database.close();
  });
  await fc.assert(property, { numRuns, examples });
});

it('a restore reads the snapshot once, and its copy once', async () => {
  const file = await fileOf(drawRecords(1, 6000));
  const disk = diskWith(file);
  let readBytes = 0;
  disk.faults = ({ kind, bytes }) => {
    if (kind === 'read') readBytes += bytes;
    return undefined;
  };
  await restore(disk);
  expect(readBytes / file.length).toBeGreaterThan(2);
  expect(readBytes / file.length).toBeLessThan(2.5);
});

it.each([
  ['our own', false],
  ["etcd's", true],
])('damage to any page of %s snapshot is refused, although the hash is right', async (_whose, isOfEtcd) => {
  const file = await fileOf(drawRecords(2, 150), [[scheduledCompactionKey, revisionKey(20, 0)]]);
  if (isOfEtcd) dropChecksums(file);
  expect(pagesInUse(file).length).toBeGreaterThan(20);
  for (const [number, at] of pagesInUse(file).entries()) {
    const damaged = file.slice();
    // Without checksums, only the structure can be checked: here, the position of the first key.
    const position = at + (isOfEtcd ? 20 : 500);
    damaged[position] = (damaged[position] as number) ^ 1;
    const disk = diskWith(damaged);
    await expect(restore(disk, number % 2 ? {} : { bumpRevision: 0 })).rejects.toMatchObject({ code: 'corrupt' });
    expect([await disk.kind('/data'), disk.openFiles]).toEqual([undefined, 0]);
  }
});

it('damage to the copy is refused, although the snapshot is intact', async () => {
  const file = await fileOf(drawRecords(2, 150));
  const disk = diskWith(file);
  const onProgress = () => disk.flipBit('/data/member/snap/db.part', (pagesInUse(file)[5] as number) + 500, 0);
  await expect(restore(disk, { onProgress })).rejects.toMatchObject({ code: 'corrupt' });
  expect(await disk.kind('/data')).toBeUndefined();
});

it('a record that cannot be decoded is refused, although its page is intact', async () => {
  const records = drawRecords(2, 150);
  const cutShort = KeyValue.encode(KeyValue.create({ key: Buffer.from('a'), value: Buffer.from('bc') })).slice(0, -1);
  const disk = diskWith(await fileOf(records.with(50, [revisionKey(27, 0), cutShort])));
  await expect(restore(disk)).rejects.toThrow(DecodeError);
  expect([await disk.kind('/data'), disk.openFiles]).toEqual([undefined, 0]);
});
