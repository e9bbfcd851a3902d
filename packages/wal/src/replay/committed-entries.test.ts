import { SimulatedDisk } from '@quorate/ports/simulated';
import { Entry } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { Wal } from '../wal.ts';
import { committedEntries } from './committed-entries.ts';

const entries = (term: number, from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, at) => Entry.create({ term, index: from + at, data: new Uint8Array(500) }));

async function log() {
  const disk = new SimulatedDisk();
  const wal = await Wal.create({ disk, directory: '/wal', metadata: Uint8Array.of(8, 1), segmentBytes: 2048 });
  const read = async (from: number) => {
    const found: Entry[] = [];
    for await (const batch of committedEntries(disk, '/wal', from)) found.push(...batch);
    return found.map(({ index, term }) => `${index}@${term}`).join(' ');
  };
  return { wal, read };
}

it('entries that were overwritten or are not committed are left out, across segments', async () => {
  const { wal, read } = await log();
  await wal.append({ term: 1, vote: 1n, commit: 2 }, entries(1, 1, 6));
  await wal.append({ term: 2, vote: 1n, commit: 3 }, entries(2, 4, 9));
  await wal.append({ term: 3, vote: 1n, commit: 8 }, entries(3, 7, 10));
  expect(await read(2)).toBe('2@1 3@1 4@2 5@2 6@2 7@3 8@3');
  expect(await read(5)).toBe('5@2 6@2 7@3 8@3');
  expect(await read(8)).toBe('8@3');
  expect(await read(9)).toBe('');
});

it('reading ends where a snapshot has replaced the log', async () => {
  const { wal, read } = await log();
  await wal.append({ term: 1, vote: 1n, commit: 2 }, entries(1, 1, 4));
  await wal.append({ term: 2, vote: 1n, commit: 21 }, entries(2, 21, 22));
  expect(await read(1)).toBe('1@1 2@1');
});

it('nothing is read from before the first segment', async () => {
  const { wal, read } = await log();
  for (let index = 1; index <= 20; index++)
    await wal.append({ term: 1, vote: 1n, commit: index }, entries(1, index, index));
  wal.releaseTo(20);
  await wal.purge(2);
  expect(await read(2)).toBe('');
  expect(await read(20)).toBe('20@1');
});

it('entries that a leader’s snapshot has replaced are not taken for committed ones', async () => {
  const { wal, read } = await log();
  await wal.append({ term: 1, vote: 1n, commit: 1 }, entries(1, 1, 5));
  await wal.saveSnapshot({ index: 3, term: 2, confState: undefined });
  await wal.append({ term: 2, vote: 1n, commit: 4 }, entries(2, 4, 4));
  expect(await read(1)).toBe('1@1');
  expect(await read(4)).toBe('4@2');
});

it('nor are they when the commit index stops exactly at that snapshot', async () => {
  const { wal, read } = await log();
  await wal.append({ term: 1, vote: 1n, commit: 1 }, entries(1, 1, 5));
  await wal.saveSnapshot({ index: 3, term: 2, confState: undefined });
  await wal.append({ term: 2, vote: 1n, commit: 3 }, []);
  expect(await read(1)).toBe('1@1');
});

it('reading goes on past an own snapshot, and past a leader’s that was never installed', async () => {
  const { wal, read } = await log();
  await wal.append({ term: 1, vote: 1n, commit: 1 }, entries(1, 1, 5));
  await wal.saveSnapshot({ index: 2, term: 1, confState: undefined });
  await wal.append({ term: 1, vote: 1n, commit: 2 }, []);
  await wal.saveSnapshot({ index: 3, term: 2, confState: undefined });
  await wal.append({ term: 2, vote: 1n, commit: 4 }, entries(2, 3, 4));
  expect(await read(1)).toBe('1@1 2@1 3@2 4@2');
});
