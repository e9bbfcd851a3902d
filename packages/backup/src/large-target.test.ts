import { pause } from '@quorate/ports';
import { expect, it } from 'vitest';
import { readCatalogs, readCatalogsWith, readOutlines, segmentCountOf, sizeOf } from './catalog/catalog.ts';
import { expired, removeExpired } from './catalog/expired.ts';
import { baseFolder, damageNoteName, newTimeline, partName, segmentName } from './catalog/names.ts';
import { DatabaseSource } from './source/database-source.ts';
import { FaultyTarget } from './testdata/faulty-target.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';
import { clusterId } from './testdata/small-cluster.ts';

const second = 1000;

/** Adds a timeline with a segment a second, and a base backup after every 100. Each object has one byte. */
function fill(target: FaultyTarget, segments: number, cluster = clusterId) {
  const [timeline, content] = [newTimeline(cluster, 1, 0, '0000000a'), Uint8Array.of(0)];
  for (let after = 1; after <= segments; after++) {
    const [start, end, ms] = [{ revision: after, step: 0 }, { revision: after + 1, step: 0 }, after * second];
    const times = { runMs: ms, fromMs: ms, mostMs: ms, toMs: ms, era: 0, authRevision: 0 };
    const facts = {
      after,
      to: after + 1,
      start,
      end,
      ...times,
      rawBytes: 0,
      kind: 'exact',
      writer: '0000000a',
    } as const;
    target.objects.set(segmentName(timeline, facts, 1), content);
    if (after % 100 !== 1) continue;
    const folder = baseFolder(
      timeline,
      { position: start, runMs: ms, atMs: ms, keepMs: 0, authRevision: 0 },
      '0000000a',
    );
    target.objects.set(partName(folder, { number: 0, rawBytes: 0, sizeBytes: 1, isLast: true }), content);
  }
  return timeline;
}

it('an outline holds only the segments of the last two base backups, and counts the others', async () => {
  const { target, clock } = await LoggedCluster.create();
  fill(target, 950);
  const outlines = await readOutlines(target, clusterId, clock);
  expect(outlines.map(({ changes }) => changes.length)).toEqual([150]);
  expect([segmentCountOf(outlines), ...outlines.map(sizeOf)]).toEqual([950, 960]);
  const needed = { revision: 250, step: 0 };
  const [earlier] = await readCatalogsWith({ isOutline: true, needed }, target, clusterId, clock);
  expect(earlier?.changes[0]?.after).toBe(101);
});

it('an outline has the parts of each base backup, and knows an old one that a note declares damaged', async () => {
  const { target, clock } = await LoggedCluster.create();
  const timeline = fill(target, 350);
  const [oldest = '', ...others] = target.named('/bases/');
  target.objects.set(damageNoteName(timeline, oldest), new Uint8Array(0));
  const [outline] = await readOutlines(target, clusterId, clock);
  expect(outline?.copies.flatMap(({ parts }) => parts)).toEqual(others);
  expect(outline?.damaged).toMatchObject([{ name: oldest, sizeBytes: 1 }]);
  expect(outline?.folded?.map(({ count }) => count)).toEqual([100, 100]);
});

it.each([
  { keepMs: 500 * second, sizeBytesMax: Number.POSITIVE_INFINITY, left: 556 },
  { keepMs: Number.POSITIVE_INFINITY, sizeBytesMax: 400, left: 354 },
  { keepMs: 0, sizeBytesMax: 1, left: 51 },
])('the same objects expire by an outline as by a whole listing: %o', async ({ left, ...limits }) => {
  const remaining = [];
  for (const read of [readCatalogs, readOutlines]) {
    const { clock } = await LoggedCluster.create();
    const target = new FaultyTarget(clock);
    const present = { timelineId: fill(target, 950).id, runMs: 951 * second, wallMs: 951 * second };
    const catalogs = await read(target, clusterId, clock);
    await removeExpired(target, expired(catalogs, { ...present, ...limits, isInProgress: () => false }));
    remaining.push([...target.objects.keys()]);
  }
  expect(remaining[0]).toHaveLength(left);
  expect(remaining[1]).toEqual(remaining[0]);
});

it('a new leader stores changes within seconds, however long the listing takes', async () => {
  const cluster = await LoggedCluster.create();
  const { target, clock } = cluster;
  const first = cluster.start();
  await cluster.write(20);
  first.stop();
  const list = target.list.bind(target);
  target.list = async (prefix) => {
    if (prefix === `${clusterId}/`) await pause(clock, 300 * second);
    return list(prefix);
  };
  cluster.restart();
  const next = cluster.start();
  cluster.put('after', 'the election');
  await clock.advance(4 * second);
  expect(next.status).toMatchObject({ missingMs: 0, savedRevision: cluster.store.revision });
  expect((await cluster.restore()).content).toEqual(cluster.content);
  // What the listing shows in the end counts.
  target.onPut = (name) => (name.includes('/bases/') ? new Error('denied') : 0);
  await target.remove(target.named('/bases/'));
  await clock.advance(400 * second);
  expect(next.status.missingMs).toBeGreaterThan(60 * second);
});

it('the writer reports what ended timelines and other ids keep in the target, until it is removed', async () => {
  const cluster = await LoggedCluster.create();
  const { target, clock } = cluster;
  fill(target, 10);
  fill(target, 20, '00000000000000c2');
  const writer = cluster.start();
  await clock.advance(130 * second);
  expect(writer.status).toMatchObject({ endedBytes: 11, abandonedBytes: 21 });
  await target.remove(target.named('-0000000a/'));
  await clock.advance(130 * second);
  expect(writer.status).toMatchObject({ endedBytes: 0, abandonedBytes: 0 });
});

it('the writer reports another id within an hour, if that was still written when it began', async () => {
  const cluster = await LoggedCluster.create();
  const old = await LoggedCluster.create({ beside: cluster });
  const former = old.start({ source: new DatabaseSource({ clusterId: 'f'.repeat(16), store: old.store, log: old }) });
  const writer = cluster.start();
  await cluster.clock.advance(130 * second);
  expect(writer.status.abandonedBytes).toBe(0);
  former.stop();
  await cluster.clock.advance(3600 * second);
  expect(writer.status.abandonedBytes).toBeGreaterThan(0);
});
