import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { FileThread, MemberDisk } from '@quorate/node-ports/process';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { afterEach, expect, it, vi } from 'vitest';
import { Wal } from './index.ts';
import { directory, metadata, openAll, someEntries } from './testdata/history.ts';

afterEach(() => void vi.restoreAllMocks());

const segmentBytes = 4_400_000;

/** The files that a killed process would have left, and what it had acknowledged. */
interface Remains {
  readonly files: ReadonlyMap<string, Buffer>;
  readonly acknowledged: number;
}

/** A small write, a batch that the thread cuts among its small entries, one that fills the segment, and one more. */
const batches = [
  someEntries(2, 0, 1),
  [...someEntries(3, 2, 1, 1_390_000), ...someEntries(600, 5, 1, 41)],
  someEntries(2, 605, 1, 100_000),
  someEntries(2, 607, 1),
];
const written = batches.flat();

/**
 * Appends through a member's real thread, and keeps the files as they are after each of its calls. `shorten` says how
 * many of a write's bytes the system takes.
 */
async function remainsOfEachCall(shorten: (bytes: Buffer) => number) {
  const folder = mkdtempSync(`${tmpdir()}/quorate-wal-calls-`);
  const disk = new MemberDisk((error) => expect.unreachable(String(error)));
  const wal = await Wal.create({ disk, directory: `${folder}/wal`, metadata, segmentBytes });
  const remains: Remains[] = [];
  /** Where the writes ended that the thread itself has cut. */
  const cuts: number[] = [];
  let acknowledged = 0;
  const keep = () => {
    const names = readdirSync(`${folder}/wal`).filter((name) => /\.wal$|^synced/.test(name));
    remains.push({ files: new Map(names.map((name) => [name, readFileSync(`${folder}/wal/${name}`)])), acknowledged });
  };
  const { writev } = FileThread.prototype;
  vi.spyOn(FileThread.prototype, 'writev').mockImplementation(function (this: FileThread, file, sources, at, finish) {
    const whole = Buffer.concat(sources);
    const part = whole.subarray(0, shorten(whole));
    writev.call(this, file, [part], at, (error, count) => {
      if (count < part.length) cuts.push(at + count);
      keep();
      finish(error, count);
    });
  });
  try {
    for (const entries of batches) {
      await wal.append({ term: 1, vote: 1n, commit: acknowledged }, entries);
      acknowledged += entries.length;
      keep();
    }
  } finally {
    await wal.close();
    await disk.close();
    rmSync(folder, { recursive: true });
  }
  return { remains, cuts };
}

async function expectOpened({ files, acknowledged }: Remains): Promise<void> {
  const disk = new SimulatedDisk();
  for (const [name, bytes] of files) disk.place(`${directory}/${name}`, bytes);
  const { entries } = await openAll(disk, segmentBytes);
  expect(entries.length).toBeGreaterThanOrEqual(acknowledged);
  expect(entries.every(({ data }, at) => Buffer.compare(data, written[at]?.data ?? Buffer.of()) === 0)).toBe(true);
}

it('the thread cuts a large batch at the end of a block, and the log opens after each of its writes', async () => {
  const { remains, cuts } = await remainsOfEachCall((bytes) => bytes.length);
  for (const each of remains) await expectOpened(each);
  expect(cuts.map((offset) => offset % 4096)).toEqual([0]);
});

it('the log opens after each write, if the system takes only a part of each', async () => {
  // All but the end of the last record, and then the rest.
  const { remains } = await remainsOfEachCall((bytes) => {
    let end = bytes.length;
    while (end > 0 && bytes[end - 1] === 0) end--;
    return end > 5 ? end - 5 : bytes.length;
  });
  for (const each of remains) await expectOpened(each);
});
