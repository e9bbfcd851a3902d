import { readFileSync } from 'node:fs';
import { SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { Entry } from '@quorate/protocol';
import { beforeEach, describe, expect, it } from 'vitest';
import { readWal, Wal } from './index.ts';
import { directory, metadata, openAll, origin, someEntries } from './testdata/history.ts';
import { inspectWal } from './testdata/inspect-wal.ts';

const segmentBytes = 32_768;
const path = `${directory}/0000000000000000-0000000000000000.wal`;
const state = (commit: number) => ({ term: 1, vote: 5n, commit });
let disk: SimulatedDisk;

beforeEach(async () => {
  disk = new SimulatedDisk();
  await disk.makeDirectory('/data');
  disk.settle();
});

const create = (clock?: VirtualClock) =>
  Wal.create({ disk, directory, metadata, segmentBytes, ...(clock && { clock }) });
const contents = () => disk.contents(path) ?? new Uint8Array(0);
const endOffset = async () => (await readWal({ disk, directory, from: origin })).end.offset;

async function conditionOf(bytes: Uint8Array): Promise<string> {
  disk.place(path, bytes);
  return (await inspectWal(disk, directory)).condition;
}

async function expectRefused(message: string): Promise<void> {
  const files = () => disk.paths().map((each) => [each, Buffer.from(disk.contents(each) ?? []).toString('hex')]);
  const before = files();
  const error = { code: 'corrupt', message: expect.stringContaining(message) };
  expect(await inspectWal(disk, directory)).toMatchObject({ condition: 'damaged', error });
  await expect(openAll(disk, segmentBytes)).rejects.toMatchObject(error);
  expect(files()).toEqual(before);
}

describe('a zeroed sector before the last write is damage', () => {
  it.each([
    ['entries alone', (wal: Wal, at: number) => wal.append(undefined, someEntries(1, at, 1))],
    ['entries larger than a sector', (wal: Wal, at: number) => wal.append(state(0), someEntries(1, at, 1, 1_300))],
    [
      'entries between commit indexes that are not synced',
      (wal: Wal, at: number) => wal.append(state(at), []).then(() => wal.append(undefined, someEntries(1, at, 1))),
    ],
  ])('among %s', async (_, append) => {
    const wal = await create();
    for (let at = 0; at < 19; at++) await append(wal, at);
    const lastWrite = await endOffset();
    await append(wal, 19);
    disk.crash('none');
    const whole = contents();
    for (let at = 512; at + 512 <= lastWrite; at += 512) {
      disk.place(path, whole.slice().fill(0, at, at + 512));
      await expectRefused('was synced before');
    }
  });

  it('if only a vote follows, written after a restart', async () => {
    const wal = await create();
    await wal.append(state(0), someEntries(20, 0, 1));
    await wal.close();
    await (await openAll(disk, segmentBytes)).wal.append({ term: 2, vote: 6n, commit: 0 }, []);
    disk.crash('none');
    await disk.remove(`${directory}/synced.tmp`);
    disk.place(path, contents().fill(0, 512, 1_024));
    await expectRefused('was synced before');
  });

  it('however many megabytes of zeros follow it', async () => {
    const wal = await Wal.create({ disk, directory, metadata, segmentBytes: 4_000_000 });
    for (let at = 0; at < 30; at++) await wal.append(undefined, someEntries(1, at, 1, 100_000));
    await wal.close();
    expect(await conditionOf(contents().fill(0, 512, 2_700_000))).toBe('damaged');
  });

  it("in etcd's log", async () => {
    const whole = Uint8Array.from(readFileSync(new URL('testdata/etcd-3.5.30.wal', import.meta.url)));
    for (let at = 0; at + 512 < 5_104; at += 512) {
      expect(await conditionOf(whole.slice().fill(0, at, at + 512)), `at ${at}`).toBe('damaged');
    }
    expect(await conditionOf(whole.slice().fill(0, 4_608))).toBe('torn');
  });
});

it('a last write that lost its first sector is torn, wherever in the sector it begins', async () => {
  for (let bytes = 0; bytes < 512; bytes += 8) {
    await disk.removeTree(directory);
    const wal = await create();
    await wal.append(undefined, someEntries(1, 0, 1, 600 + bytes));
    const start = await endOffset();
    await wal.append(undefined, someEntries(1, 1, 1, 600));
    disk.crash('none');
    expect(await conditionOf(contents().fill(0, start, start - (start % 512) + 512)), `at ${start}`).toBe('torn');
  }
});

it('every flipped bit in a last entry whose value has a sector of zeros is damage, or changes nothing', async () => {
  const wal = await create();
  await wal.append(state(0), someEntries(1, 0, 1));
  const start = await endOffset();
  const entry = Entry.create({ term: 1, index: 2, data: new Uint8Array(1_700).fill(7, 0, 9).fill(7, 1_690) });
  await wal.append(undefined, [entry]);
  await wal.close();
  const end = await endOffset();
  for (let at = start; at < end; at += at < start + 48 || at > end - 48 ? 1 : 47) {
    for (let bit = 0; bit < 8; bit++) {
      disk.flipBit(path, at, bit);
      const found = await inspectWal(disk, directory);
      if (found.condition !== 'damaged') expect(found, `${at}.${bit}`).toMatchObject({ entries: [{}, entry] });
      disk.flipBit(path, at, bit);
    }
  }
});

describe('whichever sectors of the unsynced writes are lost, the log is torn', () => {
  const sparse = new Uint8Array(2_000).fill(1, 1_000, 1_001);
  it.each([
    [
      'several appends that commit each other',
      (wal: Wal) => [3, 4, 5, 6, 7, 8].map((at) => wal.append(state(at + 1), someEntries(1, at, 1, 400))),
    ],
    [
      "a leader's snapshot and its entries",
      (wal: Wal) => [
        wal.saveSnapshot({ index: 50, term: 1, confState: undefined }),
        wal.append(state(50), []),
        wal.append(state(52), someEntries(4, 50, 1, 400)),
      ],
    ],
    [
      'commit indexes, and then entries',
      (wal: Wal) => [
        (async () => {
          for (let i = 0; i < 50; i++) await wal.append(state(3), []);
          await wal.append(state(4), someEntries(3, 3, 1, 400));
        })(),
      ],
    ],
    [
      'a value with a single bit',
      (wal: Wal) => [wal.append(undefined, [Entry.create({ term: 1, index: 4, data: sparse })])],
    ],
    [
      'values that are copies of the log',
      (wal: Wal) =>
        [0, 1, 2, 3, 4, 5, 6, 7].map((shift) =>
          wal.append(undefined, [Entry.create({ term: 1, index: 4 + shift, data: contents().slice(shift, 330) })]),
        ),
    ],
  ])('%s', async (_, write) => {
    const wal = await create();
    for (let at = 0; at < 3; at++) await wal.append(state(at + 1), someEntries(1, at, 1, 10));
    const start = await endOffset();
    await Promise.all(write(wal));
    const whole = contents();
    const sectors = Math.ceil(whole.findLastIndex((byte) => byte !== 0) / 512);
    for (let lost = 1; lost < 2 ** sectors; lost++) {
      const torn = whole.slice();
      for (let at = 0; at < sectors; at++)
        if ((lost >> at) & 1) torn.fill(0, Math.max(start, at * 512), at * 512 + 512);
      const condition = await conditionOf(torn);
      expect(condition, `sectors ${lost.toString(2)}`).toMatch(/torn|whole/);
      if (lost === 1) expect(condition).toBe('torn');
    }
  });
});

it('a file that ends anywhere in its last record is torn, also within the padding', async () => {
  const wal = await create();
  const start = await endOffset();
  await wal.append(undefined, someEntries(1, 0, 1, 2));
  const whole = contents().slice(0, await endOffset());
  expect(whole.at(-1)).toBe(0);
  for (let end = start + 1; end < whole.length; end++) expect(await conditionOf(whole.slice(0, end))).toBe('torn');
});

it('entries that follow a synced snapshot are no proof that the commit indexes before them were synced', async () => {
  const wal = await create();
  await wal.append(state(1), someEntries(1, 0, 1));
  await wal.saveSnapshot({ index: 50, term: 1, confState: undefined });
  for (let i = 0; i < 50; i++) await wal.append(state(50), []);
  await wal.append(state(50), someEntries(1, 50, 1));
  expect(await conditionOf(contents().fill(0, 512, 1_024))).toBe('torn');
});

it('a copy of a log is doubted once, and a log that was renamed is not', async () => {
  const wal = await create(new VirtualClock());
  await wal.append(state(0), someEntries(1, 0, 1));
  await wal.close();
  const doubtsIn = async (directory: string) => {
    const doubts: string[] = [];
    const onDoubt = async (doubt: string) => void doubts.push(doubt);
    await (
      await Wal.open({ disk, directory, segmentBytes, from: origin, onDoubt, clock: new VirtualClock() })
    ).wal.close();
    return doubts;
  };
  for (const each of disk.paths()) disk.place(each.replace(directory, '/copy'), disk.contents(each) as Uint8Array);
  await disk.rename(directory, '/renamed');
  expect([await doubtsIn('/renamed'), await doubtsIn('/copy'), await doubtsIn('/copy')]).toEqual([[], ['copied'], []]);
});

describe('a log that lost its end is damaged', () => {
  it.each(['a fifth of a second later', 'after closing'])('%s', async (when) => {
    const clock = new VirtualClock();
    const wal = await create(clock);
    await wal.append(state(0), someEntries(1, 0, 1));
    await clock.advance(200);
    const older = contents();
    if (when === 'after closing') await wal.append(state(1), []).then(() => clock.advance(100));
    await wal.append(undefined, someEntries(1, 1, 1));
    await (when === 'after closing' ? wal.close() : clock.advance(200));
    disk.crash('none');
    disk.place(path, older);
    await expectRefused('but was synced up to byte');
  });

  it.each(['five seconds of writes later', 'after closing'])('if somebody had deleted the record, %s', async (when) => {
    const clock = new VirtualClock();
    const wal = await create(clock);
    const append = (after: number) => wal.append(state(0), someEntries(1, after, 1)).then(() => clock.advance(200));
    await append(0);
    const older = contents();
    await disk.remove(`${directory}/synced.tmp`);
    for (let at = 1; at <= (when === 'after closing' ? 1 : 25); at++) await append(at);
    if (when === 'after closing') await wal.close();
    disk.settle();
    disk.crash('none');
    disk.place(path, older);
    await expectRefused('but was synced up to byte');
  });

  it('if the record had been deleted, and came back with a new segment', async () => {
    const clock = new VirtualClock();
    const wal = await create(clock);
    const append = (after: number, bytes?: number) =>
      wal.append(state(0), someEntries(1, after, 1, bytes)).then(() => clock.advance(200));
    await append(0);
    await disk.remove(`${directory}/synced.tmp`);
    await append(1, segmentBytes);
    await append(2);
    const newest = `${directory}/0000000000000001-0000000000000003.wal`;
    const older = disk.contents(newest) as Uint8Array;
    await append(3);
    disk.settle();
    disk.crash('none');
    disk.place(newest, older);
    await expectRefused('but was synced up to byte');
  });

  it('if it had been opened since', async () => {
    const wal = await create();
    const older = contents();
    await wal.append(state(0), someEntries(1, 0, 1));
    await wal.close();
    await openAll(disk, segmentBytes);
    disk.crash('none');
    disk.place(path, older);
    await expectRefused('but was synced up to byte');
    disk.flipBit(`${directory}/synced.tmp`, 9, 1);
    expect((await inspectWal(disk, directory)).condition).toBe('whole');
  });

  it('unless the caller accepts that, which counts only once it has written', async () => {
    const wal = await create();
    await wal.append(state(0), someEntries(1, 0, 1));
    const older = contents();
    await wal.append(state(0), someEntries(9, 1, 1));
    await wal.close();
    await (await openAll(disk, segmentBytes)).wal.close();
    disk.place(path, older);
    const told: string[] = [];
    const options = { disk, directory, segmentBytes, from: origin, clock: new VirtualClock() };
    const accepting = { ...options, onShort: (problem: string) => told.push(problem) };
    expect((await readWal(accepting)).entries).toHaveLength(1);
    await (await Wal.open(accepting)).wal.close();
    expect(told).toEqual(Array(2).fill(expect.stringContaining('but was synced up to byte')));
    await expectRefused('may be a copy of a running member');
    const opened = await Wal.open(accepting);
    await opened.wal.append(state(1), someEntries(1, 1, 1));
    await opened.wal.close();
    expect((await readWal(options)).entries).toHaveLength(2);
  });

  it('but not a new log where only the record of an old one was left', async () => {
    const wal = await create(new VirtualClock());
    await wal.append(state(0), someEntries(9, 0, 1));
    await wal.close();
    await disk.remove(path);
    await (await create()).close();
    expect((await inspectWal(disk, directory)).condition).toBe('whole');
  });

  it('if its newest segment is missing', async () => {
    const wal = await create();
    await wal.append(state(0), someEntries(1, 0, 1, segmentBytes));
    await wal.append(state(0), someEntries(1, 1, 1));
    disk.crash('none');
    await disk.remove(`${directory}/0000000000000001-0000000000000002.wal`);
    await expectRefused('segment 0000000000000001 was written and is missing');
  });
});

it('writes that arrive while the log is being read are not taken for damage', async () => {
  const wal = await create();
  await wal.append(state(0), someEntries(1, 0, 1));
  let reads = 0;
  disk.hangs = ({ kind, path: read }) =>
    kind === 'read' && read === path && ++reads === 1
      ? wal.append(state(1), someEntries(9, 1, 1)).then(() => wal.append(state(2), someEntries(9, 10, 1)))
      : undefined;
  const { entries, end } = await readWal({ disk, directory, from: origin });
  expect([entries.length, end.torn]).toEqual([19, false]);
});

it('inspecting reads from the newest valid snapshot, and tells a missing log', async () => {
  expect(await inspectWal(disk, directory)).toEqual({ condition: 'missing' });
  const wal = await create();
  await wal.append(state(2), someEntries(3, 0, 1));
  for (const index of [2, 1, 3]) await wal.saveSnapshot({ index, term: 1, confState: undefined });
  const expected = { condition: 'whole', from: { index: 2, term: 1 }, entries: [{ index: 3 }], hardState: state(2) };
  expect(await inspectWal(disk, directory)).toMatchObject(expected);
});
