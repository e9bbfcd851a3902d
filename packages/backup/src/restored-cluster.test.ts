import { SimulatedDisk } from '@quorate/simulated-ports';
import { expect, it } from 'vitest';
import { readCatalogs } from './catalog/catalog.ts';
import { requestDefault } from './catalog/notes.ts';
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
  for (const { history } of await readCatalogs(cluster.target, clusterId))
    await requestDefault(cluster.target, history, 1);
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
