import { Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { keysOf } from '../recover/key-changes.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { clusterId, compressionNow, SmallCluster } from '../testdata/small-cluster.ts';
import { PastPoints, type ReadablePoint } from './past-points.ts';

const second = 1000;
const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

async function valuesOf(point: ReadablePoint): Promise<string> {
  const values: string[] = [];
  for await (const { key, value } of keysOf(point, all)) values.push(`${Buffer.from(key)}=${Buffer.from(value)}`);
  return values.join(' ');
}

/** A cluster that counted from 1 to 40, with a compaction in between, and the time of each number. */
async function counted(): Promise<{ readonly cluster: SmallCluster; readonly times: readonly number[] }> {
  const cluster = await SmallCluster.create();
  const writer = cluster.writer();
  const times: number[] = [];
  writer.start();
  await cluster.clock.advance(10 * second);
  for (let number = 1; number <= 40; number++) {
    cluster.put('n', String(number));
    if (number === 30) cluster.compact(25);
    await cluster.clock.advance(2 * second);
    times.push(cluster.clock.wallMs());
  }
  await cluster.clock.advance(20 * second);
  writer.stop();
  return { cluster, times };
}

function pointsOf(
  cluster: SmallCluster,
  change: Partial<BackupTarget> = {},
  requireSpace = () => {},
  sharing?: Sharing,
) {
  const reads: string[] = [];
  const { target, clock, disk } = cluster;
  const counting: BackupTarget = {
    url: target.url,
    put: () => Promise.reject(new Error('read only')),
    remove: () => Promise.resolve(),
    has: (name) => target.has(name),
    list: (prefix) => target.list(prefix),
    get: (name) => {
      reads.push(name);
      return target.get(name);
    },
    ...change,
  };
  const compression = compressionNow;
  const options = { target: counting, clusterId, compression, disk, clock, folder: '/restored', requireSpace };
  return { reads, points: new PastPoints({ ...options, sharing: sharing ?? new Sharing({ clock }) }) };
}

it('a recovery point stays open for further pages, and compacted ones can be read too', async () => {
  const { cluster, times } = await counted();
  const { points, reads } = pointsOf(cluster);
  const at = async (number: number) => {
    const reading = points.read({ atMs: times[number - 1] as number }, valuesOf);
    await cluster.clock.advance(second);
    return reading;
  };
  expect(await at(20)).toBe('n=20');
  const bases = () => reads.filter((name) => name.includes('/bases/')).length;
  expect(bases()).toBe(1);
  expect(await points.read({ revision: 21 }, valuesOf)).toBe('n=20');
  expect(bases()).toBe(1);
  expect(await cluster.disk.kind('/restored')).toBeUndefined();
  await cluster.clock.advance(10 * 60 * second);
  expect(await at(20)).toBe('n=20');
  expect(bases()).toBe(2);
  for (const number of [5, 26, 35]) expect(await at(number)).toBe(`n=${number}`);
  const stopped = points.stop();
  await cluster.clock.runTurns();
  await stopped;
});

it('a reader learns how far a slow restore is, and why it failed', async () => {
  const { cluster, times } = await counted();
  let isSlow = true;
  let isFull = false;
  const get = async (name: string) => {
    while (isSlow && name.includes('/bases/')) await new Promise<void>((go) => cluster.clock.setTimer(second, go));
    return cluster.target.get(name);
  };
  const { points } = pointsOf(cluster, { get }, () => {
    if (isFull) throw new Error('no space');
  });
  const read = async () => {
    const reading = points.read({ atMs: times[9] as number }, valuesOf);
    reading.catch(() => {});
    await cluster.clock.advance(3 * second);
    return reading;
  };
  expect(await read()).toMatchObject({ doneBytes: 0 });
  isFull = true;
  isSlow = false;
  await cluster.clock.advance(10 * second);
  await expect(read()).rejects.toThrow('no space');
  isFull = false;
  expect(await read()).toBe('n=10');
});

it('an open recovery point holds only its live keys, within the memory for clients', async () => {
  const cluster = await SmallCluster.create();
  const { clock } = cluster;
  cluster.writer().start();
  await clock.advance(5 * second);
  for (let key = 0; key < 2000; key++) {
    cluster.put(`short-lived-${key}`, '');
    cluster.delete(`short-lived-${key}`);
  }
  cluster.put('n', '1');
  await clock.advance(10 * second);
  const sharing = new Sharing({ clock });
  const { points } = pointsOf(cluster, {}, undefined, sharing);
  const read = async () => {
    const reading = points.read({}, async ({ store }) => [store.keyCount, store.compactRevision]);
    reading.catch(() => {});
    await clock.advance(second);
    return reading;
  };
  expect(await read()).toEqual([1, cluster.store.revision]);
  expect(sharing.clients.bytes).toBeGreaterThan(0);
  await clock.advance(10 * 60 * second);
  expect(sharing.clients.bytes).toBe(0);
  sharing.clients.bytesMax = 1000;
  await expect(read()).rejects.toThrow('too little free memory');
});
