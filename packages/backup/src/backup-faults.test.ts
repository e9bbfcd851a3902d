import { describe, expect, it } from 'vitest';
import { readCatalogs } from './catalog/catalog.ts';
import { reachableSpans } from './catalog/spans.ts';
import type { BackupTarget } from './target/backup-target.ts';
import { clusterId, restored, SmallCluster } from './testdata/small-cluster.ts';

const second = 1000;
const hour = 3600 * second;

/** A target that fails as often as `isFailing` says, sometimes after it has stored the object. */
function unreliable(target: BackupTarget, isFailing: () => boolean): BackupTarget {
  const attempt = async <T>(work: () => Promise<T>): Promise<T> => {
    if (isFailing()) throw new Error('503 Slow Down');
    const result = await work();
    if (isFailing()) throw new Error('connection reset');
    return result;
  };
  return {
    url: target.url,
    put: (name, content) => attempt(() => target.put(name, content)),
    get: (name) => attempt(() => target.get(name)),
    has: (name) => attempt(() => target.has(name)),
    list: (prefix) => attempt(() => target.list(prefix)),
    remove: (names) => attempt(() => target.remove(names)),
  };
}

describe('whatever a target does', () => {
  it.each([1, 2, 3])('all that it has accepted can be restored (seed %i)', async (seed) => {
    const cluster = await SmallCluster.create(seed);
    const { clock, random, store } = cluster;
    let responsible = 0;
    let isAtPeace = false;
    const target = unreliable(cluster.target, () => !isAtPeace && random.below(4) === 0);
    const writers = [0, 1].map((id) => cluster.writer({ target, isResponsible: () => responsible === id }));
    for (const writer of writers) writer.start();
    for (let step = 0; step < 400; step++) {
      if (random.below(30) === 0) responsible = random.below(2);
      cluster.put(`key-${random.below(10)}`, String(step));
      if (random.below(5) === 0) cluster.delete(`key-${random.below(10)}`);
      await clock.advance(second);
    }
    isAtPeace = true;
    const [first] = writers.splice(responsible, 1);
    for (const writer of writers) writer.stop();
    const { revision } = store;
    await clock.advance(300 * second);
    first?.stop();
    const catalogs = await readCatalogs(cluster.target, clusterId);
    const spans = catalogs.flatMap(reachableSpans);
    expect(Math.max(...spans.map(({ toRevision }) => toRevision))).toBe(revision);
    for (const { fromRevision, toRevision } of spans) {
      const wanted = fromRevision + random.below(toRevision - fromRevision + 1);
      expect((await restored(cluster, { revision: wanted, needsState: false })).revision).toBe(wanted);
    }
  });

  it.each([
    ['no change is lost if it was compacted in the meantime', Number.POSITIVE_INFINITY, 1, 1],
    ['changes that take too much memory and were compacted are replaced by a new base backup', 10_000, 1, 2],
    ['the same if nothing had been written before', 10_000, 0, 2],
  ])('%s', async (_, processBytes, putsBefore, spans) => {
    const cluster = await SmallCluster.create(1, processBytes);
    let isDown = false;
    const writer = cluster.writer({ target: unreliable(cluster.target, () => isDown) });
    writer.start();
    for (let put = 0; put < putsBefore; put++) cluster.put('a', '1');
    await cluster.clock.advance(20 * second);
    isDown = true;
    for (let step = 0; step < 100; step++) {
      cluster.put('a', String(step));
      await cluster.clock.advance(10 * second);
    }
    expect(cluster.clock.wallMs() - (writer.status.unsavedSinceMs ?? 0)).toBeGreaterThan(900 * second);
    expect(writer.status).toMatchObject({ problem: '503 Slow Down' });
    cluster.compact(cluster.store.revision);
    isDown = false;
    await cluster.clock.advance(300 * second);
    cluster.put('b', '1');
    await cluster.clock.advance(20 * second);
    writer.stop();
    expect(writer.status).toMatchObject({ problem: undefined, restarts: spans - 1 });
    const catalogs = await readCatalogs(cluster.target, clusterId);
    expect(catalogs.flatMap(reachableSpans)).toHaveLength(spans);
    expect((await restored(cluster, {})).revision).toBe(cluster.store.revision);
  });
});

it('a gap is reported if the last change that was stored is gone after a restart', async () => {
  const cluster = await SmallCluster.create();
  const first = cluster.writer();
  first.start();
  cluster.put('a', '1');
  await cluster.clock.advance(20 * second);
  first.stop();
  cluster.put('a', '2');
  cluster.compact(cluster.store.revision);
  await cluster.clock.advance(second);
  const next = cluster.writer();
  next.start();
  await cluster.clock.advance(20 * second);
  next.stop();
  expect(next.status.restarts).toBe(1);
});

it('a member that takes over after a compaction has what the one before had not stored', async () => {
  const cluster = await SmallCluster.create();
  const { clock, store } = cluster;
  let responsible = 0;
  // The second one follows the store.
  const writers = [0, 1].map((id) => cluster.writer({ isResponsible: () => responsible === id }));
  for (const writer of writers) writer.start();
  const hashes = new Map<number, string>();
  const write = async (count: number): Promise<void> => {
    for (let step = 0; step < count; step++) {
      cluster.put('a', String(step));
      hashes.set(store.revision, await cluster.hash());
      await clock.advance(second);
    }
  };
  await write(30);
  cluster.compact(store.revision);
  await clock.advance(100);
  hashes.set(store.revision, await cluster.hash());
  responsible = 1;
  await write(20);
  for (const writer of writers) writer.stop();
  const [span, ...others] = (await readCatalogs(cluster.target, clusterId)).flatMap(reachableSpans);
  expect(others).toEqual([]);
  for (const [revision, hash] of hashes) {
    if (revision < (span?.fromRevision ?? 0) || revision > (span?.toRevision ?? 0)) continue;
    expect(await restored(cluster, { revision, needsState: false })).toMatchObject({ revision, hash });
  }
});

it('a cluster with the same id and other data gets a timeline of its own, and a restore asks', async () => {
  const before = await SmallCluster.create();
  const writer = before.writer();
  writer.start();
  for (let step = 0; step < 30; step++) {
    before.put('a', `before ${step}`);
    await before.clock.advance(second);
  }
  await before.clock.advance(20 * second);
  writer.stop();
  const after = await SmallCluster.create();
  await after.clock.advance(hour);
  for (let step = 0; step < 40; step++) after.put('a', `after ${step}`);
  const next = after.writer({ target: before.target });
  next.start();
  await after.clock.advance(20 * second);
  next.stop();
  const catalogs = await readCatalogs(before.target, clusterId);
  expect(catalogs).toHaveLength(2);
  const refusal = await restored(before, {}).catch((error) => error);
  const [, point = ''] = /choose one with --point: (\S+)/.exec(refusal.message) ?? [];
  expect((await restored(before, { point })).hash).toBe(await after.hash());
  const atMs = catalogs[1]?.changes.at(-1)?.toMs ?? 0;
  expect((await restored(before, { atMs })).hash).toBe(await before.hash());
});

it('objects that no promised recovery point needs are removed, and every such point remains', async () => {
  const part = hour / 20;
  const cluster = await SmallCluster.create();
  const { clock, random } = cluster;
  const writer = cluster.writer({ keepMs: 6 * part, copyEveryMs: 2 * part });
  writer.start();
  const points: { atMs: number; revision: number }[] = [];
  for (let step = 0; step < 30; step++) {
    cluster.put('a', String(step));
    await clock.advance(part);
    points.push({ atMs: clock.wallMs(), revision: cluster.store.revision });
  }
  await clock.advance(40 * second);
  writer.stop();
  const catalogs = await readCatalogs(cluster.target, clusterId);
  expect(catalogs[0]?.copies.length).toBeLessThan(6);
  expect(catalogs[0]?.changes[0]?.fromMs).toBeGreaterThan(clock.wallMs() - 13 * part);
  const promised = points.filter(({ atMs }) => atMs > clock.wallMs() - 6 * part);
  for (const { atMs, revision } of [promised[0], promised[random.below(promised.length)]] as typeof points) {
    expect((await restored(cluster, { atMs })).revision).toBe(revision);
  }
});

it('a target that is exchanged and comes back holds everything again', async () => {
  const cluster = await SmallCluster.create();
  const { clock, disk, store } = cluster;
  const writer = cluster.writer();
  writer.start();
  const write = async (seconds: number): Promise<void> => {
    for (let step = 0; step < seconds; step++) {
      cluster.put('a', String(step));
      await clock.advance(second);
    }
  };
  await write(20);
  await disk.rename('/backups', '/unmounted');
  await write(30);
  expect((await restored(cluster, {})).revision).toBeGreaterThan(store.revision - 10);
  await disk.removeTree('/backups');
  await disk.rename('/unmounted', '/backups');
  await write(30);
  writer.stop();
  expect((await restored(cluster, {})).revision).toBeGreaterThan(store.revision - 10);
  expect(await readCatalogs(cluster.target, clusterId)).toHaveLength(1);
});

it('a missing segment is reported instead of an old state being taken for the newest', async () => {
  const cluster = await SmallCluster.create();
  const writer = cluster.writer();
  writer.start();
  for (let step = 0; step < 60; step++) {
    cluster.put('a', String(step));
    await cluster.clock.advance(second);
  }
  writer.stop();
  const [catalog] = await readCatalogs(cluster.target, clusterId);
  const middle = catalog?.changes[2];
  await cluster.target.remove([middle?.name ?? '']);
  await expect(restored(cluster, {})).rejects.toMatchObject({ code: 'damaged' });
  expect((await restored(cluster, { revision: middle?.after ?? 0 })).revision).toBe(middle?.after);
});
