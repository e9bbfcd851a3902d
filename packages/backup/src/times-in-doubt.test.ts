import { expect, it } from 'vitest';
import { findMoment } from './restore/find-point.ts';
import { DatabaseSource } from './source/database-source.ts';
import type { BackupTarget } from './target/backup-target.ts';
import { clusterId, compressionNow, SmallCluster } from './testdata/small-cluster.ts';

/** Writes once a second, and returns the time and revision half a second after each write. */
async function write(cluster: SmallCluster, seconds: number) {
  const times = [];
  for (let second = 0; second < seconds; second++) {
    cluster.put('key', String(second));
    await cluster.clock.advance(500);
    times.push({ atMs: cluster.clock.wallMs(), revision: cluster.store.revision });
    await cluster.clock.advance(500);
  }
  return times;
}

/** Each time is exact to a second, or says that it is not. Returns how many do. */
async function countInDoubt(cluster: SmallCluster, times: { atMs: number; revision: number }[]) {
  await cluster.clock.advance(120_000);
  let inDoubt = 0;
  for (const { atMs, revision } of times) {
    const found = await findMoment(cluster.target, { compression: compressionNow }, { atMs });
    expect(found.revision).toBeLessThanOrEqual(revision);
    if (found.untimed === undefined) expect(found.revision).toBeGreaterThanOrEqual(revision - 2);
    else {
      expect(found.untimed.toRevision).toBeGreaterThanOrEqual(revision);
      inDoubt++;
    }
  }
  return inDoubt;
}

it('a time at which no writer ran says which revisions are in doubt', async () => {
  const cluster = await SmallCluster.create();
  const [first, second] = [cluster.writer(), cluster.writer()];
  first.start();
  await cluster.clock.advance(5000);
  const before = await write(cluster, 20);
  await cluster.clock.advance(8000);
  first.stop();
  const between = await write(cluster, 20);
  second.start();
  await cluster.clock.advance(2000);
  const after = await write(cluster, 20);
  expect(await countInDoubt(cluster, [...before, ...after])).toBe(0);
  expect(await countInDoubt(cluster, between)).toBe(20);
});

it('so does one that a new leader has forgotten while the target was absent', async () => {
  const cluster = await SmallCluster.create();
  let leader = 0;
  const writers = [0, 1].map((id) => cluster.writer({ isResponsible: () => leader === id }));
  for (const writer of writers) writer.start();
  await cluster.clock.advance(5000);
  leader = -1;
  const times = await write(cluster, 400);
  leader = 1;
  expect(await countInDoubt(cluster, times.slice(5, 90))).toBe(85);
  expect(await countInDoubt(cluster, times.slice(110))).toBe(0);
});

it('so does one at which a watched cluster did not respond', async () => {
  const cluster = await SmallCluster.create();
  const { clock, store } = cluster;
  const database = new DatabaseSource({ clusterId, store, clock });
  let responded = Promise.resolve();
  const source = {
    clusterId,
    compactRevision: 0,
    revision: 1,
    seen: { fromMs: clock.wallMs(), toMs: clock.wallMs() },
    copy: () => database.copy(),
    async refresh() {
      const [fromMs, { revision }] = [clock.wallMs(), store];
      await responded;
      Object.assign(source, { revision, seen: { fromMs, toMs: clock.wallMs() } });
    },
    async open() {
      await responded;
      await source.refresh();
      return database.open();
    },
  };
  const poll = () => clock.setTimer(250, () => void source.refresh().then(poll));
  poll();
  cluster.writer({ source }).start();
  await clock.advance(5000);
  const before = await write(cluster, 10);
  const stall = Promise.withResolvers<void>();
  responded = stall.promise;
  const between = await write(cluster, 20);
  stall.resolve();
  expect(await countInDoubt(cluster, [...before, ...(await write(cluster, 10)).slice(1)])).toBe(0);
  expect(await countInDoubt(cluster, between)).toBeGreaterThanOrEqual(18);
});

it('a slow target does not put later changes into a restore of an earlier time', async () => {
  const cluster = await SmallCluster.create();
  const { clock, target } = cluster;
  let leader = 0;
  const slow: BackupTarget = {
    url: target.url,
    put: (name, content) => target.put(name, content),
    get: (name) => target.get(name),
    has: (name) => target.has(name),
    remove: (names) => target.remove(names),
    list: (prefix) => new Promise((resolve) => clock.setTimer(20_000, () => resolve(target.list(prefix)))),
  };
  cluster.writer({ isResponsible: () => leader === 0 }).start();
  cluster.writer({ target: slow, isResponsible: () => leader === 1 }).start();
  await clock.advance(5000);
  leader = 1;
  expect(await countInDoubt(cluster, await write(cluster, 40))).toBe(0);
});
