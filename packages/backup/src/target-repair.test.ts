import { describe, expect, it } from 'vitest';
import { readCatalogs } from './catalog/catalog.ts';
import { requestBase } from './catalog/notes.ts';
import { reachableSpans } from './catalog/spans.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';

const second = 1000;
const minute = 60 * second;
const hour = 60 * minute;

describe.each(['truncate', 'flip'] as const)('damage (%s)', (damage) => {
  it('in the last segment does not keep the next writer from storing', async () => {
    const cluster = await LoggedCluster.create();
    const { target } = cluster;
    const writer = cluster.start();
    await cluster.write(30);
    writer.stop();
    target[damage](target.named('/segments/').at(-1));
    await expect(cluster.restore()).rejects.toThrow('--point');
    cluster.restart();
    const next = cluster.start();
    await cluster.write(40);
    await cluster.clock.advance(10 * second);
    expect(next.status).toMatchObject({ problem: undefined, missingMs: 0 });
    expect(target.named('/bases/')).toHaveLength(2);
    expect((await cluster.restore()).content).toEqual(cluster.content);
  });

  it('in the newest base backup makes a restore take the one before', async () => {
    const cluster = await LoggedCluster.create();
    const writer = cluster.start({ copyEveryMs: minute });
    await cluster.write(90);
    cluster.setRole('reader');
    await cluster.clock.advance(10 * second);
    writer.stop();
    const { point } = await cluster.restore();
    cluster.target[damage](cluster.target.named('/bases/').at(-1));
    expect(await cluster.restore()).toMatchObject({ point, content: cluster.content });
  });
});

it.each(['/segments/', '/bases/'])(
  'an object that vanishes from %s shows in the gauge, and is made up for',
  async (part) => {
    const cluster = await LoggedCluster.create();
    const { target, clock } = cluster;
    const writer = cluster.start();
    await cluster.write(40);
    await target.remove(target.named(part).slice(-3).slice(0, 1));
    target.onPut = (name) => (name.includes('/bases/') ? new Error('denied') : 0);
    await cluster.write(90);
    expect(writer.status).toMatchObject({ restarts: 1, problem: 'denied' });
    expect(writer.status.missingMs).toBeGreaterThan(minute);
    target.onPut = () => 0;
    await clock.advance(3 * minute);
    expect(writer.status).toMatchObject({ problem: undefined, missingMs: 0 });
    expect((await cluster.restore()).content).toEqual(cluster.content);
  },
);

it('a base backup that fails backs off, and changes are shipped meanwhile', async () => {
  const cluster = await LoggedCluster.create();
  const { target } = cluster;
  const writer = cluster.start({ copyEveryMs: minute });
  await cluster.write(10);
  target.onPut = (name) => (name.includes('/bases/') ? new Error('too large') : 0);
  await cluster.write(20 * 60);
  expect(target.attempts.filter((name) => name.includes('/bases/')).length).toBeLessThan(15);
  expect(writer.status.problem).toBe('too large');
  expect(writer.status.missingMs).toBeLessThan(10 * second);
});

it('a problem is over once the base backup that seemed to fail is listed', async () => {
  const cluster = await LoggedCluster.create();
  const { target } = cluster;
  const list = target.list.bind(target);
  let failures = 0;
  target.list = (prefix) =>
    target.named('/bases/').length === 1 && failures++ === 0 ? Promise.reject(new Error('timed out')) : list(prefix);
  const writer = cluster.start();
  await cluster.write(60);
  expect(writer.status).toMatchObject({ failures: 1, problem: undefined });
});

it('a member that no longer leads has no problem', async () => {
  const cluster = await LoggedCluster.create();
  let leads = true;
  cluster.target.onPut = () => new Error('timed out');
  const writer = cluster.start({ isResponsible: () => leads });
  await cluster.write(5);
  expect(writer.status.problem).toBe('timed out');
  leads = false;
  await cluster.write(2);
  expect(writer.status.problem).toBeUndefined();
});

it('a base backup is taken on request', async () => {
  const cluster = await LoggedCluster.create();
  cluster.start();
  await cluster.write(10);
  for (const { timeline } of await readCatalogs(cluster.target)) await requestBase(cluster.target, timeline, 1);
  await cluster.write(90);
  expect(cluster.target.named('/bases/')).toHaveLength(2);
  expect(cluster.target.named('/notes/')).toEqual([]);
});

it('a full target recovers when old backups expire', async () => {
  const cluster = await LoggedCluster.create();
  const { target } = cluster;
  const writer = cluster.start({ copyEveryMs: 2 * minute, keepMs: 10 * minute });
  await cluster.write(8 * 60, 1000);
  target.capacityBytes = target.sizeBytes;
  await cluster.write(60, 1);
  expect(writer.status.problem).toBe('no space left on device');
  await cluster.clock.advance(20 * minute);
  expect(writer.status.missingMs).toBe(0);
  expect((await cluster.restore()).content).toEqual(cluster.content);
});

it('a size limit shortens the window and says so', async () => {
  const cluster = await LoggedCluster.create();
  const { target, clock, store } = cluster;
  const writer = cluster.start({ sizeBytesMax: 1_000_000, keepMs: 24 * hour });
  for (let round = 0; round < 40; round++) {
    await cluster.write(20, 5000);
    cluster.compact(store.revision - 1);
  }
  await clock.advance(2 * minute);
  expect(target.sizeBytes).toBeLessThan(1_000_000);
  expect(writer.status.evictions).toBeGreaterThan(0);
  const [span, ...others] = (await readCatalogs(target)).flatMap(reachableSpans);
  expect(others).toEqual([]);
  expect((await cluster.restore({ revision: span?.fromRevision ?? 0 })).revision).toBeGreaterThan(500);
});

describe('much churn on few keys', () => {
  async function churn(rounds: number) {
    const cluster = await LoggedCluster.create();
    cluster.start();
    for (let round = 0; round < rounds; round++) {
      for (let key = 0; key < 100; key++) cluster.put(`key-${key}`, Buffer.alloc(10_000, round));
      for (let key = 0; key < 20; key++) cluster.put(`event-${round}-${key}`, '');
      for (let key = 0; key < 20; key++) cluster.delete(`event-${round - 1}-${key}`);
      cluster.compact();
      await cluster.clock.advance(2 * second);
    }
    await cluster.clock.advance(10 * second);
    return cluster;
  }

  it('restores to a file as small as the data, from a recent base backup', async () => {
    const cluster = await churn(45);
    expect(cluster.target.named('.last').length).toBeGreaterThan(2);
    for (const bumpRevision of [0, 1000]) {
      const restored = await cluster.restore({ bumpRevision });
      expect(restored.content).toEqual(cluster.content);
      expect(restored.sizeBytes).toBeLessThan(2_000_000);
    }
  });
});
