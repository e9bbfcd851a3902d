import { readFileSync } from 'node:fs';
import { SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { beforeAll, describe, expect, it } from 'vitest';
import { readWal, validSnapshotRecords, Wal } from '../index.ts';
import { directory, metadata, origin, someEntries } from '../testdata/history.ts';

const path = `${directory}/0000000000000000-0000000000000000.wal`;
const state = (commit: number) => ({ term: 1, vote: 5n, commit });
const sectorEnd = (offset: number) => offset - (offset % 512) + 512;
const range = (from: number, to: number, step = 1) =>
  Array.from({ length: Math.ceil((to - from) / step) }, (_, at) => from + at * step);

/** A log with an entry that is known to be synced, and then one write: a large entry, small ones and a hard state. */
async function logWith(largeBytes: number, after: 'nothing' | 'its position is recorded' | 'another write') {
  const [disk, clock] = [new SimulatedDisk(), new VirtualClock()];
  await disk.makeDirectory('/data');
  const wal = await Wal.create({ disk, directory, metadata, segmentBytes: largeBytes + 4_096, clock });
  await wal.append(state(0), someEntries(1, 0, 1));
  await clock.advance(200);
  const read = () => readWal({ disk, directory, from: origin });
  const start = (await read()).end.offset;
  await wal.append(state(1), [...someEntries(1, 1, 1, largeBytes), ...someEntries(22, 2, 1, 9)]);
  const end = (await read()).end.offset;
  if (after === 'its position is recorded') await clock.advance(200);
  if (after === 'another write') await wal.append(state(2), someEntries(20, 24, 1));
  const whole = disk.contents(path) as Uint8Array;
  /** The number of entries that are read after a change, or `damaged`. */
  const outcomeOf = (change: (bytes: Uint8Array) => unknown) => {
    const bytes = whole.slice();
    change(bytes);
    disk.place(path, bytes);
    return read().then(
      ({ entries }) => entries.length,
      (error) => (error.code === 'corrupt' ? 'damaged' : Promise.reject(error)),
    );
  };
  /** The positions at which a change counts as damage. */
  const refused = async (offsets: number[], change: (bytes: Uint8Array, at: number) => unknown) => {
    const found: number[] = [];
    for (const at of offsets) if ((await outcomeOf((bytes) => change(bytes, at))) === 'damaged') found.push(at);
    return found;
  };
  return { disk, whole, start, end, last: whole.findLastIndex((byte, at) => at < end && byte), outcomeOf, refused };
}

describe('a write that ends at any byte', () => {
  const cut = (bytes: Uint8Array, at: number) => bytes.fill(0, at);

  it('is torn, unless it lacks a single bit, which may have flipped', async () => {
    const { disk, whole, start, last, refused, outcomeOf } = await logWith(600, 'nothing');
    const found = await refused(range(start, last + 1), cut);
    const isOneBit = (byte = 0) => (byte & (byte - 1)) === 0;
    expect(found.filter((at) => !isOneBit(whole[at]))).toEqual([]);
    expect(await outcomeOf((bytes) => cut(bytes, last))).toBe('damaged');
    await expect(validSnapshotRecords(disk, directory)).rejects.toMatchObject({ code: 'corrupt' });
    expect(await outcomeOf((bytes) => cut(bytes, start + 100))).toBe(1);
    expect(await outcomeOf((bytes) => cut(bytes, last - 2))).toBe(24);
  });

  it('is damage once its position is recorded, even if the files have been touched since', async () => {
    const { disk, whole, start, last, refused } = await logWith(600, 'its position is recorded');
    expect(await refused(range(start, last + 1), cut)).toEqual(range(start, last + 1));
    Object.assign(disk, { wasRetouched: async () => true });
    expect(last % 512).toBeGreaterThan(2);
    expect(whole[last - 2]).not.toBe(0);
    expect(await refused([last - 2], cut)).toEqual([last - 2]);
  });

  it("is damage in etcd's log", async () => {
    const disk = new SimulatedDisk();
    const whole = Uint8Array.from(readFileSync(new URL('../testdata/etcd-3.5.30.wal', import.meta.url)));
    disk.place(path, cut(whole, whole.findLastIndex((byte) => byte !== 0) - 2));
    await expect(readWal({ disk, directory, from: origin })).rejects.toMatchObject({ code: 'corrupt' });
  });
});

it('other damage to the last record of an unrecorded write is still damage', async () => {
  const { last, refused } = await logWith(600, 'nothing');
  const data = range(last - 5, last);
  expect(await refused(data, (bytes, at) => bytes.fill(0, at, at + 1))).toEqual(data);
  expect(await refused([...data, last], (bytes, at) => bytes.fill(0x55, at, at + 1))).toEqual([...data, last]);
});

describe('a sector that ends in zeros before stored ones', () => {
  const halve = (bytes: Uint8Array, at: number) => bytes.fill(0, at, sectorEnd(at));
  const large = 2 * 1024 * 1024;
  let cuts: number[];

  beforeAll(async () => {
    // These hit each part of several small records.
    const { end } = await logWith(large, 'nothing');
    cuts = range(sectorEnd(end - 1_024) - 200, sectorEnd(end - 1_024), 4);
  });

  it('is torn where 0.4.0 can have cut a write, also with nothing after it', async () => {
    const { refused, last } = await logWith(large, 'nothing');
    expect(await refused(cuts, halve)).toEqual([]);
    expect(await refused([...cuts.slice(0, 20), last - (last % 4)], (bytes, at) => bytes.fill(0, at))).toEqual([]);
  });

  it('is torn if only half of a length is missing, and its record is whole', async () => {
    const { end } = await logWith(large, 'nothing');
    // Moves the last record, which takes 32 bytes, until only its length is in the sector.
    const { whole, outcomeOf, end: moved } = await logWith(large + ((1_024 + 24 - (end % 512)) % 512), 'nothing');
    const at = whole.findLastIndex((byte, at) => at < moved && at % 512 === 511 && byte > 0x80) - 3;
    expect(moved - at).toBe(28);
    expect(await outcomeOf((bytes) => halve(bytes, at))).toBe(24);
  });

  it.each(['its position is recorded', 'another write'] as const)('is damage there after %s', async (after) => {
    const { refused } = await logWith(large, after);
    expect(await refused(cuts.slice(0, 10), halve)).toEqual(cuts.slice(0, 10));
  });

  it('is damage earlier in a write', async () => {
    const { refused, start } = await logWith(large, 'nothing');
    const early = [start + 100, large - 100];
    expect(await refused(early, halve)).toEqual(early);
  });
});
