import { SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { dataLayout } from '../../boot/data-layout.ts';
import { dataFilesWatch } from './data-files-watch.ts';

it.each([
  ['/data', '/data/member/wal was deleted'],
  ['/data/member/wal/0.wal', 'the log in /data/member/wal was deleted'],
  ['/data/member/snap/db', '/data/member/snap/db was deleted'],
])('a member notices that %s is deleted', async (path, message) => {
  const clock = new VirtualClock();
  const disk = new SimulatedDisk();
  for (const file of ['wal/0.wal', 'snap/db']) disk.place(`/data/member/${file}`, new Uint8Array(1));
  const errors: string[] = [];
  const onMissing = (error: Error) => errors.push(error.message);
  dataFilesWatch(clock, disk, dataLayout('/data'), () => false, onMissing).start();
  await clock.advance(10_000);
  expect(errors).toEqual([]);
  await (path === '/data' ? disk.removeTree(path) : disk.remove(path));
  await clock.advance(10_000);
  expect(errors).toEqual([expect.stringContaining(message)]);
});

it('the database may be absent while a snapshot replaces it', async () => {
  const [clock, disk] = [new VirtualClock(), new SimulatedDisk()];
  disk.place('/data/member/wal/0.wal', new Uint8Array(1));
  const errors: Error[] = [];
  let isReplacing = true;
  const onMissing = (error: Error) => errors.push(error);
  dataFilesWatch(clock, disk, dataLayout('/data'), () => isReplacing, onMissing).start();
  await clock.advance(10_000);
  expect(errors).toEqual([]);
  isReplacing = false;
  await clock.advance(10_000);
  expect(errors).toHaveLength(1);
});
