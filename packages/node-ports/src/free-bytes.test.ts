import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freeBytesIn, freeBytesNowIn } from './free-bytes.ts';

const { bsize: blockBytes, ...real } = fs.statfsSync(tmpdir());

it('free space is counted in blocks, not in transfers', async () => {
  const stats = { ...real, bavail: 10, bsize: 256 * blockBytes, frsize: blockBytes } as never;
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(fs, 'statfsSync').mockReturnValue(stats);
  vi.spyOn(fs.promises, 'statfs').mockResolvedValue(stats);
  expect([freeBytesNowIn(tmpdir()), await freeBytesIn(tmpdir())]).toEqual([10 * blockBytes, 10 * blockBytes]);
});
