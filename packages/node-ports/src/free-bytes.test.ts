import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freeBytesIn, freeBytesNowIn } from './free-bytes.ts';

const { bsize: blockBytes, ...real } = fs.statfsSync(tmpdir());

it.each([
  ['reports', blockBytes],
  ['does not report', undefined],
])('free space is counted in blocks, not in transfers, if Node %s their size', async (_, frsize) => {
  const stats = { ...real, bavail: 10, bsize: 256 * blockBytes, frsize } as never;
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(fs, 'statfsSync').mockReturnValue(stats);
  vi.spyOn(fs.promises, 'statfs').mockResolvedValue(stats);
  expect([freeBytesNowIn(tmpdir()), await freeBytesIn(tmpdir())]).toEqual([10 * blockBytes, 10 * blockBytes]);
});
