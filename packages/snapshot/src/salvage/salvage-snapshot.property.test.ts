import { Database, type WriteTransaction } from '@quorate/bbolt';
import { SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';
import { KeyValue } from '@quorate/protocol';
import {
  finishedCompactionKey,
  revisionKey,
  scheduledCompactionKey,
  tombstoneKey,
} from '@quorate/protocol/conventions';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { verifyDatabaseSnapshot } from '../database/copy-database.ts';
import type { SalvageReport } from './salvage-report.ts';
import { salvageSnapshot } from './salvage-snapshot.ts';

const numRuns = process.env.QUORATE_CASES === 'many' ? 1000 : 10;
const pageSize = 1024;
const textOf = (bytes: Uint8Array) => Buffer.from(bytes).toString('latin1');
const hexOf = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');

interface Change {
  readonly revision: number;
  readonly key: string;
  readonly recordKey: Uint8Array;
  readonly record: Uint8Array;
  readonly isDeletion: boolean;
}

/** Puts and deletions, some in one revision. No flipped bit turns the name of a key into that of another. */
function drawChanges(random: SeededRandom, revisions: number): Change[] {
  const changes: Change[] = [];
  const live = new Map<string, { createRevision: number; version: number }>();
  for (let revision = 2; revision <= revisions; revision++) {
    const numbers = new Set(Array.from({ length: random.oneIn(5) ? 4 : 1 }, () => random.below(60)));
    for (const [sub, number] of [...numbers].entries()) {
      const key = `key ${number} ${number}`;
      const { createRevision = revision, version = 0 } = live.get(key) ?? {};
      const isDeletion = version > 0 && random.oneIn(4);
      const value = Buffer.from(`${revision};`.repeat(random.oneIn(15) ? 400 : 20));
      const put = { createRevision, modRevision: revision, version: version + 1, value };
      if (isDeletion) live.delete(key);
      else live.set(key, put);
      const record = KeyValue.encode(KeyValue.create({ key: Buffer.from(key), ...(isDeletion ? {} : put) }));
      changes.push({
        revision,
        key,
        record,
        isDeletion,
        recordKey: (isDeletion ? tombstoneKey : revisionKey)(revision, sub),
      });
    }
  }
  return changes;
}

/** The changes that a compaction keeps. */
function keptAt(changes: readonly Change[], compacted: number): Change[] {
  const last = new Map(changes.filter(({ revision }) => revision <= compacted).map((change) => [change.key, change]));
  return changes.filter(
    (change) =>
      change.revision > compacted ||
      (last.get(change.key) === change && (!change.isDeletion || change.revision === compacted)),
  );
}

interface Member {
  readonly revision: number;
  readonly compacted: number;
  /** How far that compaction has come. */
  readonly swept?: number;
  readonly memberId?: string;
  readonly users?: readonly string[];
  readonly leases?: number;
}

/** Writes a member's database in commits of random size. Returns the file before the last few. */
async function writeMember(
  disk: SimulatedDisk,
  path: string,
  all: readonly Change[],
  member: Member,
  random: SeededRandom,
): Promise<Uint8Array> {
  const { revision, compacted, swept = compacted, memberId = 'a1', users = [], leases = 0 } = member;
  const changes = all.filter((change) => change.revision <= revision);
  const database = await Database.open({ disk, path, pageSize, noSync: true });
  const commit = async (index: number, change: (transaction: WriteTransaction) => void) => {
    const transaction = database.beginWrite();
    for (const name of ['alarm', 'key', 'members', 'meta', 'authUsers', 'lease'])
      transaction.createBucketIfMissing(name);
    transaction.bucket('members')?.put(Buffer.from(memberId), Buffer.from('{}'));
    transaction.bucket('meta')?.put(Buffer.from('consistent_index'), revisionKey(index, 0).subarray(0, 8));
    change(transaction);
    await transaction.commit();
  };
  await commit(1, (transaction) => {
    for (const user of users)
      transaction.bucket('authUsers')?.put(Buffer.from(user), Buffer.from(`user ${user};`.repeat(20)));
    for (let id = 1; id <= leases; id++)
      transaction.bucket('lease')?.put(revisionKey(id, 0).subarray(0, 8), Buffer.from(`lease ${id};`));
  });
  let earlier = new Uint8Array(0);
  for (let from = 1; from < revision;) {
    const to = Math.min(revision, from + 1 + random.below(40));
    earlier = new Uint8Array(disk.contents(path) ?? []);
    await commit(2 * to, (transaction) => {
      for (const { revision, recordKey, record } of changes)
        if (revision > from && revision <= to) transaction.bucket('key')?.put(recordKey, record);
    });
    from = to;
  }
  const kept = new Set(keptAt(changes, compacted));
  await commit(2 * revision + 1, (transaction) => {
    for (const change of changes)
      if (!kept.has(change) && change.revision <= swept) transaction.bucket('key')?.delete(change.recordKey);
    if (compacted > 0) transaction.bucket('meta')?.put(scheduledCompactionKey, revisionKey(compacted, 0));
    if (compacted > 0 && swept === compacted)
      transaction.bucket('meta')?.put(finishedCompactionKey, revisionKey(compacted, 0));
  });
  await database.close();
  return earlier;
}

/** Damages a page that is not empty. */
function damageAtRandom(disk: SimulatedDisk, path: string, earlier: Uint8Array, random: SeededRandom): void {
  const file = Buffer.from(disk.contents(path) ?? []);
  const start = random.below(Math.ceil(file.findLastIndex((byte) => byte !== 0) / pageSize)) * pageSize;
  const at = start + random.below(pageSize);
  const kind = random.below(5);
  if (kind === 0) file.writeUInt8(file.readUInt8(at) ^ (1 << random.below(8)), at);
  else if (kind === 1) file.fill(0, start, start + pageSize);
  else if (kind === 2) file.fill(0, at, start + pageSize);
  else if (kind === 3) file.set(random.bytes(pageSize / 2), at - (at % (pageSize / 2)));
  // Nothing shows that a meta page was lost.
  else if (start >= 2 * pageSize)
    file.fill(0, start, start + pageSize).set(earlier.subarray(start, start + pageSize), start);
  disk.place(path, file);
}

/** Zeros the bytes after each place where a text is, or their whole pages. */
function damageAt(disk: SimulatedDisk, path: string, text: string, how: 'bytes' | 'page'): void {
  const file = Buffer.from(disk.contents(path) ?? []);
  for (let at = file.indexOf(text); at >= 0; at = file.indexOf(text)) {
    if (how === 'bytes') file.fill(0, at, at + text.length);
    else file.fill(0, at - (at % pageSize), at - (at % pageSize) + pageSize);
  }
  disk.place(path, file);
}

async function recordsIn(disk: SimulatedDisk, path: string): Promise<[Uint8Array, Uint8Array][]> {
  await verifyDatabaseSnapshot(disk, path);
  const database = await Database.open({ disk, path, readOnly: true });
  const records: [Uint8Array, Uint8Array][] = [];
  database
    .beginRead()
    .bucket('key')
    ?.forEach((key, value = key) => void records.push([key.slice(), value.slice()]));
  await database.close();
  return records;
}

/** How the keys of the snapshot really differ from those of the cluster at a revision. */
async function truthOf(
  disk: SimulatedDisk,
  changes: readonly Change[],
  revision: number,
): Promise<Map<string, string>> {
  const written = new Map(changes.map(({ recordKey, record }) => [hexOf(recordKey), hexOf(record)]));
  const saved = new Map<string, string>();
  for (const [recordKey, record] of await recordsIn(disk, '/out')) {
    expect(hexOf(record)).toBe(written.get(hexOf(recordKey)));
    const key = textOf(KeyValue.decode(record).key);
    if (recordKey.length === 18) saved.delete(key);
    else saved.set(key, hexOf(record));
  }
  const truth = new Map<string, string>();
  for (const [key, last] of new Map(
    changes.filter((change) => change.revision <= revision).map((change) => [change.key, change]),
  )) {
    if (saved.get(key) !== (last.isDeletion ? undefined : hexOf(last.record)))
      truth.set(key, saved.has(key) ? 'outdated' : 'lost');
  }
  return truth;
}

const statesIn = ({ findings }: SalvageReport) => new Map(findings.map(({ name, state }) => [textOf(name), state]));

it('the report agrees with the truth, whichever pages of whichever members are damaged', async () => {
  await fc.assert(
    fc.property(fc.nat(2 ** 31), async (seed) => {
      const random = new SeededRandom(seed);
      const changes = drawChanges(random, 120);
      const disk = new SimulatedDisk();
      const paths = ['/a', '/b', '/c'].slice(random.below(3));
      let newest = 0;
      for (const path of paths) {
        const revision = random.oneIn(2) ? 120 : 60 + random.below(61);
        const compacted = random.oneIn(3) ? 0 : random.below(revision + 1);
        const swept = random.oneIn(4) ? random.below(compacted + 1) : compacted;
        const earlier = await writeMember(disk, path, changes, { revision, compacted, swept }, random);
        for (let count = random.below(8); count > 0; count--) damageAtRandom(disk, path, earlier, random);
        newest = Math.max(newest, revision);
      }
      const inputs = paths.map((path) => hexOf(disk.contents(path) as Uint8Array));
      const report = await salvageSnapshot(disk, paths, '/out');
      expect(paths.map((path) => hexOf(disk.contents(path) as Uint8Array))).toEqual(inputs);
      expect(disk.paths()).toEqual([...paths, '/out']);

      const { revision, unreadableRevisions, doubts, isComplete, compactRevision } = report;
      const isOpenEnded = unreadableRevisions.some(({ last }) => last === undefined);
      if (!isOpenEnded && doubts.length === 0) expect(revision).toBe(newest);
      const promised = isOpenEnded ? newest : revision;
      const truth = await truthOf(disk, changes, promised);
      const states = statesIn(report);
      const isUnreadable = (change: Change) =>
        unreadableRevisions.some(({ first, last = newest }) => change.revision >= first && change.revision <= last);
      const names = new Set(changes.map(({ key }) => key));
      const misspelt = [...states.keys()].filter((key) => !names.has(key)).length;
      const unnamed = [...truth].filter(([key, state]) => {
        const last = changes.findLast((change) => change.key === key && change.revision <= promised) as Change;
        return !(state === 'lost' ? states.has(key) || isUnreadable(last) : states.has(key));
      });
      expect(unnamed.length, `wrong but not listed: ${unnamed}`).toBeLessThanOrEqual(misspelt);
      // Otherwise a record that is unreadable, or compacted in another file, may have deleted a lost key.
      const isExact = unreadableRevisions.length === 0 && paths.length === 1;
      for (const [key, state] of states) {
        if (isExact && state !== 'uncertain' && names.has(key)) expect(truth.get(key), key).toBe(state);
      }
      if (!isComplete) return;
      const expected = keptAt(
        changes.filter((change) => change.revision <= newest),
        compactRevision,
      );
      expect((await recordsIn(disk, '/out')).map(([key]) => hexOf(key))).toEqual(
        expected.map(({ recordKey }) => hexOf(recordKey)),
      );
    }),
    { numRuns },
  );
});

const random = () => new SeededRandom(5);
const changes = drawChanges(random(), 120);
const whole = { revision: 120, compacted: 0 };
const valueAt = (revision: number) => `${revision};`.repeat(5);

async function diskWith(members: Record<string, Member>, of = changes): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk();
  for (const [index, [path, member]] of Object.entries(members).entries())
    await writeMember(disk, path, of, member, new SeededRandom(index));
  return disk;
}

it('members that are damaged in different places lose nothing', async () => {
  const disk = await diskWith({
    '/a': whole,
    '/b': { revision: 120, compacted: 30 },
    '/c': { revision: 100, compacted: 0 },
  });
  for (const [path, revision] of [
    ['/a', 50],
    ['/b', 110],
    ['/c', 80],
  ] as const)
    damageAt(disk, path, valueAt(revision), 'page');
  expect(await salvageSnapshot(disk, ['/a', '/b', '/c'], '/out')).toMatchObject({
    isComplete: true,
    revision: 120,
    compactRevision: 30,
  });
  expect(await truthOf(disk, changes, 120)).toEqual(new Map());
});

it('the keys on a page with a damaged value are named exactly', async () => {
  const disk = await diskWith({ '/a': whole });
  for (const revision of [100, 110]) damageAt(disk, '/a', valueAt(revision), 'bytes');
  const report = await salvageSnapshot(disk, ['/a'], '/out');
  expect(report).toMatchObject({ isComplete: false, unreadableRevisions: [], doubts: [] });
  expect(report.findings.length).toBeGreaterThan(2);
  expect(statesIn(report)).toEqual(await truthOf(disk, changes, 120));
});

it('without its meta pages, a file still gives all its keys', async () => {
  const disk = await diskWith({ '/a': whole });
  disk.place('/a', Buffer.from(disk.contents('/a') ?? []).fill(0, 0, 2 * pageSize));
  const report = await salvageSnapshot(disk, ['/a'], '/out');
  expect(report).toMatchObject({
    isComplete: false,
    findings: [],
    doubts: [expect.stringContaining('after revision 120')],
  });
  expect(await truthOf(disk, changes, 120)).toEqual(new Map());
});

it('users and leases that cannot be read are reported, and taken from an older file', async () => {
  const users = Array.from({ length: 20 }, (_, index) => `u${10 + index}`);
  const record = KeyValue.encode(
    KeyValue.create({ key: Buffer.from('held'), createRevision: 121, modRevision: 121, lease: 90n }),
  );
  const leased = [
    ...changes,
    { revision: 121, key: 'held', recordKey: revisionKey(121, 0), record, isDeletion: false },
  ];
  const disk = await diskWith(
    { '/a': { revision: 121, compacted: 0, users, leases: 100 }, '/old': { revision: 50, compacted: 0, users } },
    leased,
  );
  for (const text of ['user u15;', 'lease 90;']) damageAt(disk, '/a', text, 'page');
  const report = await salvageSnapshot(disk, ['/a', '/old'], '/out');
  expect(Object.fromEntries(statesIn(report))).toMatchObject({
    u15: 'uncertain',
    '000000000000005a': 'lost',
    held: 'unleased',
  });
  expect(report.doubts).toEqual([
    expect.stringMatching(/users from "u1\d" up to "u1\d"/),
    expect.stringContaining('leases from'),
  ]);
});

it('files of different clusters are refused, also if they have the same members', async () => {
  const disk = await diskWith({ '/a': whole, '/b': { ...whole, memberId: 'b2' } });
  await writeMember(disk, '/c', drawChanges(new SeededRandom(6), 120), whole, random());
  await expect(salvageSnapshot(disk, ['/a', '/b'], '/out')).rejects.toThrow(
    /not of the same cluster.* never had the member a1/,
  );
  await expect(salvageSnapshot(disk, ['/a', '/c'], '/out')).rejects.toThrow(
    /not of the same cluster.* differ at revision 2/,
  );
  await expect(salvageSnapshot(disk, ['/a'], '/b')).rejects.toThrow('/b exists already');
  expect(disk.paths()).toEqual(['/a', '/b', '/c']);
});
