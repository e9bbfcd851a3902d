import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { readCatalogs } from './catalog/catalog.ts';
import { shortIdOf } from './catalog/names.ts';
import { requestDefault } from './catalog/notes.ts';
import { pointId } from './catalog/position.ts';
import { DatabaseSource } from './source/database-source.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';

async function backedUp() {
  const cluster = await LoggedCluster.create();
  const writer = cluster.start();
  await cluster.write(10);
  await cluster.clock.advance(10_000);
  return { cluster, writer };
}

/** Restores the newest state, and runs it under another id with the same target. */
async function succeed(before: LoggedCluster, digit: string, meanwhile = async () => {}) {
  const [disk, clusterId] = [new SimulatedDisk(), digit.repeat(16)];
  const { cluster } = await before.restore({ disk, dataDirectory: '/data' });
  await meanwhile();
  const source = new DatabaseSource({ clusterId, store: cluster.store, log: cluster });
  const writer = cluster.start({ source, memory: { disk, path: '/data/place', memberFolder: '/data/member' } });
  await cluster.write(10);
  await cluster.clock.advance(10_000);
  return { cluster, writer, clusterId };
}

it('a restore takes the cluster that was restored from the others, whichever ids they had', async () => {
  let { cluster, writer } = await backedUp();
  for (const digit of ['a', 'a', 'b', 'a']) {
    const old = writer;
    ({ cluster, writer } = await succeed(cluster, digit, () => cluster.write(10).then(() => old.stop())));
    expect(writer.status.missingMs).toBe(0);
    expect(await cluster.restore()).toMatchObject({ content: cluster.content, originalClusterId: digit.repeat(16) });
  }
});

it('it names the cluster that it has passed over, also after a restore that has left no record', async () => {
  const first = await backedUp();
  first.writer.stop();
  const { originalClusterId } = await first.cluster.restore();
  const second = await succeed(first.cluster, 'a');
  second.writer.stop();
  const { cluster } = await second.cluster.restore();
  cluster.start({ source: new DatabaseSource({ clusterId: second.clusterId, store: cluster.store, log: cluster }) });
  await cluster.clock.advance(10_000);
  expect(await cluster.restore()).toMatchObject({
    originalClusterId: second.clusterId,
    passedOver: [originalClusterId],
  });
  expect((await cluster.restore({ clusterId: originalClusterId })).passedOver).toEqual([]);
});

it('its later timelines remember that', async () => {
  const first = await backedUp();
  first.writer.stop();
  const { cluster, clusterId } = await succeed(first.cluster, 'a');
  for (const { timeline } of await readCatalogs(cluster.target, clusterId))
    await requestDefault(cluster.target, timeline, 1);
  await cluster.clock.advance(30_000);
  expect(await readCatalogs(cluster.target, clusterId)).toHaveLength(2);
  expect((await cluster.restore()).originalClusterId).toBe(clusterId);
});

it('a rehearsal beside a running cluster does not succeed it, unless it is preferred', async () => {
  const original = await backedUp();
  const { cluster, clusterId } = await succeed(original.cluster, 'a');
  await original.cluster.write(10);
  original.writer.stop();
  await cluster.write(60);
  await expect(cluster.restore()).rejects.toThrow('several clusters');
  expect((await cluster.restore({ preferredClusterId: clusterId })).originalClusterId).toBe(clusterId);
});

it('the gauge counts while the cluster before has later writes, until the operator chooses', async () => {
  const original = await backedUp();
  const { cluster, writer, clusterId } = await succeed(original.cluster, 'a');
  const { clock, target } = cluster;
  await original.cluster.write(10);
  original.writer.stop();
  await clock.advance(130_000);
  await expect(cluster.restore()).rejects.toThrow('several clusters');
  expect(writer.status).toMatchObject({ rivalTimelines: 1, unsavedSinceMs: expect.any(Number) });
  for (const { timeline } of await readCatalogs(target, clusterId)) await requestDefault(target, timeline, 1);
  await clock.advance(130_000);
  expect(writer.status).toMatchObject({ rivalTimelines: 0, missingMs: 0 });
  expect((await cluster.restore()).originalClusterId).toBe(clusterId);
});

it('a restore of a base backup alone does not silently forget which clusters came before', async () => {
  const { cluster } = await backedUp();
  const { target } = cluster;
  const get = target.get.bind(target);
  target.get = (name) => (name.includes('/segments/') ? Promise.reject(new Error('EIO')) : get(name));
  const [
    {
      timeline,
      copies: [base = expect.fail()],
    } = expect.fail(),
  ] = await readCatalogs(target);
  const point = pointId({ ...base.position, timeline: shortIdOf(timeline) });
  const warnings: string[] = [];
  await cluster.restore({ point, onDamage: ({ message }) => warnings.push(message) });
  target.get = get;
  for (const name of target.named('/segments/')) target.flip(name);
  await cluster.restore({ point, onDamage: ({ message }) => warnings.push(message) });
  expect(warnings).toEqual([
    expect.stringContaining('may need --cluster'),
    expect.stringContaining('may need --cluster'),
  ]);
});
