import { expect, it } from 'vitest';
import { BackupError } from './backup-error.ts';
import { findPoint } from './restore/find-point.ts';
import type { PointQuery } from './restore/found-point.ts';
import { DatabaseSource } from './source/database-source.ts';
import type { BackupTarget } from './target/backup-target.ts';
import { LoggedCluster, offeredIn } from './testdata/logged-cluster.ts';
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

/** Each time is exact to a second, or is refused with a recovery point on each side. Returns how many are refused. */
async function countInDoubt(cluster: SmallCluster, times: { atMs: number; revision: number }[]) {
  await cluster.clock.advance(120_000);
  const find = (query: PointQuery) => findPoint(cluster.target, { compression: compressionNow }, query);
  let inDoubt = 0;
  for (const { atMs, revision } of times) {
    const found = await find({ atMs }).catch((error: BackupError) => error);
    if (!(found instanceof BackupError)) {
      expect(found.revision).toBeLessThanOrEqual(revision);
      expect(found.revision).toBeGreaterThanOrEqual(revision - 2);
      continue;
    }
    expect(found.code).toBe('uncertain');
    const [before = '', after = ''] = offeredIn(found);
    expect((await find({ point: before })).revision).toBeLessThanOrEqual(revision);
    expect((await find({ point: after })).revision).toBeGreaterThanOrEqual(revision);
    inDoubt++;
  }
  return inDoubt;
}

it('a time at which no writer ran is refused', async () => {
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

it('so is one that a new leader has forgotten while the target was absent', async () => {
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

it('so is one at which a watched cluster did not respond', async () => {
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

it.each([
  ['a role was removed', true],
  ['only entries without changes were applied', false],
])('a restore of a time without a writer in which %s', async (_, changesRole) => {
  const cluster = await LoggedCluster.create();
  const { clock, target } = cluster;
  cluster.start();
  cluster.setRole('admin');
  await cluster.write(20);
  await clock.advance(10_000);
  clock.jumpWall(60_000);
  const atMs = clock.wallMs() - 1000;
  if (changesRole) cluster.setRole('admin', false);
  else cluster.appliedIndex++;
  await clock.advance(60_000);
  expect(await findPoint(target, { compression: compressionNow }, { atMs })).toMatchObject({ revision: 21 });
  const outcome = await cluster.restore({ atMs }).catch((error) => error);
  if (!changesRole) return expect(outcome.content).toEqual(cluster.content);
  expect(outcome.message).toContain('changes of users, roles or leases may be missing');
  const [before = '', after = ''] = offeredIn(outcome);
  expect((await cluster.restore({ point: before })).content).toContain('authRoles/admin');
  expect((await cluster.restore({ point: after })).content).toEqual(cluster.content);
});

it('a revision between two windows is refused with their ends', async () => {
  const cluster = await LoggedCluster.create();
  const writer = cluster.start();
  await cluster.write(10);
  await cluster.clock.advance(10_000);
  writer.stop();
  cluster.forgetPast();
  cluster.restart();
  cluster.start();
  await cluster.clock.advance(60_000);
  const points = offeredIn(await cluster.restore({ revision: 15 }).catch((error) => error));
  const restored = await Promise.all(
    points.map((point) => findPoint(cluster.target, { compression: compressionNow }, { point })),
  );
  expect(restored.map(({ revision }) => revision)).toEqual([11, 21]);
});
