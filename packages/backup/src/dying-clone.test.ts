import { SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';
import { describe, expect, it, vi } from 'vitest';
import { readCatalogs } from './catalog/catalog.ts';
import { newTimeline, segmentName } from './catalog/names.ts';
import { requestBase, requestDefault } from './catalog/notes.ts';
import { DatabaseSource } from './source/database-source.ts';
import { FolderTarget } from './target/folder-target.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';
import { clusterId, compressionNow } from './testdata/small-cluster.ts';
import { shippingFromNow } from './writer/begin-shipping.ts';
import { hasNextTimeline, listLatest } from './writer/latest-objects.ts';
import { TimeMarks } from './writer/time-marks.ts';

const second = 1000;

/** Above the seeds of the clusters, which count up through all the test files of a worker. */
const writerSeed = 1_000_001;

/** An idle cluster whose target has so many segments that it is listed only once in five minutes, and its clone. */
async function cloned() {
  const original = await LoggedCluster.create();
  const clone = await LoggedCluster.create({ beside: original });
  const { target, clock } = original;
  for (let revision = 1; revision <= 3000; revision++) target.objects.set(nameAt(revision), new Uint8Array(0));
  const first = original.start();
  await clock.advance(2 * second);
  first.stop();
  // A writer with the same seed has the same id.
  const writer = original.start({ random: new SeededRandom(writerSeed) });
  for (const cluster of [original, clone]) cluster.put('shared', '');
  await clock.advance(40 * second);
  const [{ appliedIndex }, own] = [original, clone.requestAt];
  clone.requestAt = (index) => (index <= appliedIndex ? original.requestAt(index) : own(index));
  expect(writer.status).toMatchObject({ missingMs: 0, rivalTimelines: 0 });
  return { original, clone, writer, target, clock };
}

const earlier = newTimeline(clusterId, 1, 0, '0000000a');

function nameAt(after: number): string {
  const positions = {
    after,
    to: after + 1,
    start: { revision: after, step: 0 },
    end: { revision: after + 1, step: 0 },
  };
  const times = { runMs: 0, fromMs: 0, mostMs: 0, toMs: 0, era: 0 };
  return segmentName(
    earlier,
    { ...positions, ...times, authRevision: 0, rawBytes: 0, kind: 'exact', writer: '0000000a' },
    0,
  );
}

describe.each([
  ['directory', writerSeed + 1],
  ['running machine', writerSeed],
])('a clone of a %s that dies before its head', (_, seed) => {
  it.each(['keys', 'roles', 'a base backup'])(
    'turns the gauge red with %s, until the operator chooses',
    async (what) => {
      const { original, clone, writer, target, clock } = await cloned();
      const isWithheld = (name: string) =>
        name.includes('.heads/') || (what === 'a base backup' && name.includes('/segments/'));
      const put = (name: string, content: Uint8Array) =>
        isWithheld(name) ? Promise.resolve() : target.put(name, content);
      const request = `${clusterId}/${(await readCatalogs(target))[0]?.timeline.id}/notes/base-1`;
      const list = async (prefix: string) => [
        ...(await target.list(prefix)),
        ...(what === 'a base backup' ? [{ name: request, sizeBytes: 0 }] : []),
      ];
      if (what === 'roles') clone.setRole('of the clone');
      else clone.put('of the clone', '');
      const { get, has, remove, url } = target;
      const reached = { url, put, list, get: get.bind(target), has: has.bind(target), remove: remove.bind(target) };
      const dying = clone.start({ random: new SeededRandom(seed), target: reached });
      await clock.advance(3 * second);
      dying.stop();
      expect((await original.restore()).content).toEqual(clone.content);
      await clock.advance(18 * second);
      expect(writer.status.missingMs).toBeGreaterThan(0);
      await clock.advance(60 * second);
      expect(writer.status.rivalTimelines).toBe(1);
      await expect(original.restore()).rejects.toMatchObject({ code: 'ambiguous' });
      await requestDefault(target, (await readCatalogs(target))[0]?.timeline ?? earlier, 1);
      await clock.advance(60 * second);
      expect(writer.status.missingMs).toBe(0);
      expect((await original.restore()).content).toEqual(original.content);
    },
  );
});

it('a clone that begins a timeline and stores no head turns the gauge red', async () => {
  const { original, clone, writer, target, clock } = await cloned();
  await original.write(1);
  await clock.advance(10 * second);
  target.onPut = (name) => (name.includes('.heads/000003') ? new Error('not stored') : 0);
  const dying = clone.start();
  await clock.advance(3 * second);
  dying.stop();
  await expect(original.restore()).rejects.toMatchObject({ code: 'ambiguous' });
  await clock.advance(18 * second);
  expect(writer.status.missingMs).toBeGreaterThan(0);
});

it('a clone that has only held elections does not hide a later change of roles', async () => {
  const { original, clone, writer, clock } = await cloned();
  const { appliedIndex, requestAt } = clone;
  clone.requestAt = (index) => (index > appliedIndex ? new Uint8Array(0) : requestAt(index));
  clone.appliedIndex += 2;
  const dying = clone.start();
  await clock.advance(3 * second);
  dying.stop();
  original.setRole('of the original');
  await clock.advance(30 * second);
  expect(writer.status.rivalTimelines).toBe(1);
  await expect(original.restore()).rejects.toMatchObject({ code: 'ambiguous' });
});

it('an overruled clone that adds a segment without a head to its timeline turns the gauge red', async () => {
  const { original, clone, writer, target, clock } = await cloned();
  const [own] = await readCatalogs(target);
  await original.write(10);
  const first = clone.start();
  await clone.write(10);
  first.stop();
  await requestDefault(target, own?.timeline ?? earlier, 1);
  await clock.advance(90 * second);
  expect(writer.status.missingMs).toBe(0);
  target.onPut = (name) => (name.includes('.heads/000003') ? new Error('not stored') : 0);
  const dying = clone.start();
  await clone.write(3);
  dying.stop();
  await expect(original.restore()).rejects.toMatchObject({ code: 'ambiguous' });
  await clock.advance(18 * second);
  expect(writer.status.missingMs).toBeGreaterThan(0);
});

it('a cluster that was founded again does not continue a timeline although it has its last record', async () => {
  const original = Object.assign(await LoggedCluster.create(), { originId: 'first' });
  const empty = Object.assign(await LoggedCluster.create({ beside: original }), { originId: 'second' });
  const first = original.start();
  original.put('old', '');
  empty.put('new', '');
  for (const cluster of [original, empty]) cluster.put('same', '');
  await original.clock.advance(10 * second);
  first.stop();
  for (let count = 0; count < 10; count++) empty.put('later', '');
  const { requestAt } = empty;
  empty.requestAt = (index) => (index > 10 ? requestAt(index) : undefined);
  empty.start();
  await empty.clock.advance(20 * second);
  await expect(empty.restore()).rejects.toMatchObject({ code: 'ambiguous' });
});

it('stamps that have outlived a member’s data do not make its new cluster a clone', async () => {
  const earlierCluster = await LoggedCluster.create();
  const cluster = await LoggedCluster.create();
  const memory = { disk: new SimulatedDisk(), path: '/backup-place' };
  const before = earlierCluster.start({ memory });
  await earlierCluster.write(20);
  await earlierCluster.clock.advance(10 * second);
  before.stop();

  let isLeader = false;
  const leader = cluster.start();
  // The member gets all entries as a snapshot.
  const log = { ...cluster, appliedIndex: 0, requestAt: () => undefined };
  const source = new DatabaseSource({ clusterId, store: cluster.store, log });
  const writer = cluster.start({ source, memory, isResponsible: () => isLeader });
  for (let count = 0; count < 20; count++) cluster.put('key', '');
  log.appliedIndex = cluster.appliedIndex;
  await cluster.clock.advance(10 * second);
  leader.stop();
  isLeader = true;
  await cluster.clock.advance(30 * second);
  expect(writer.status).toMatchObject({ missingMs: 0, rivalTimelines: 0 });
  expect((await cluster.restore()).content).toEqual(cluster.content);
});

it('a listing during the storing of a segment keeps a rival that it has found', async () => {
  const { original, clock } = await cloned();
  const { source, target } = original;
  const format = { compression: compressionNow, random: new SeededRandom(1) };
  const memory = { value: {}, addStamps() {} };
  const context = { source, target, clock, format, marks: new TimeMarks(clock), memory, writer: '0000000b' };
  const shipping = await shippingFromNow(context as never, { timeline: earlier, runMs: 0, tail: { rivals: [] } });
  target.onPut = () => 500;
  const shipped = shipping.ship(() => false);
  await clock.runTurns();
  shipping.addRivals(['found']);
  await clock.advance(second);
  await shipped;
  expect(shipping.tail.rivals).toEqual(['found']);
});

it('a writer does not take its own objects, or those of the leader before it, for a clone’s', async () => {
  const { original, writer, target, clock } = await cloned();
  await requestBase(target, (await readCatalogs(target))[0]?.timeline ?? earlier, 1);
  await original.write(700);
  writer.stop();
  const next = original.start();
  await original.write(100);
  await clock.advance(10 * second);
  for (const { status } of [writer, next]) expect(status).toMatchObject({ restarts: 0, rivalTimelines: 0 });
  expect(next.status.missingMs).toBe(0);
});

it('the end of a timeline is listed without opening other files', async () => {
  const disk = new SimulatedDisk();
  const target = new FolderTarget(disk, '/backups');
  for (let revision = 90; revision < 110; revision++) await target.put(nameAt(revision), new Uint8Array(0));
  await target.put(`${clusterId}/1700000000000-0000000a/changes/of-format-1`, new Uint8Array(0));
  const open = vi.spyOn(disk, 'open');
  const { segments } = await listLatest(target, earlier, 99);
  expect(segments.map(({ after }) => after)).toEqual([99, 100, 101, 102, 103, 104, 105, 106, 107, 108, 109]);
  expect(await hasNextTimeline(target, earlier)).toBe(false);
  expect(open).toHaveBeenCalledTimes(11);
});
