import { SimulatedDisk } from '@quorate/ports/simulated';
import { describe, expect, it, vi } from 'vitest';
import { verifyOneBranch } from './ancestry/other-branches.ts';
import { readCatalogs } from './catalog/catalog.ts';
import { shortIdOf, writerOfBase } from './catalog/names.ts';
import { requestBase, requestDefault } from './catalog/notes.ts';
import { pointId } from './catalog/position.ts';
import type { BackupSource } from './source/backup-source.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';
import { compressionNow } from './testdata/small-cluster.ts';

const minute = 60_000;

/** Two clusters with the same log so far. No writer has run. */
async function twins() {
  const original = await LoggedCluster.create();
  const clone = await LoggedCluster.create({ beside: original });
  for (const each of [original, clone]) each.put('shared', '');
  const [{ appliedIndex, requestAt }, own] = [original, clone.requestAt];
  clone.requestAt = (index) => (index <= appliedIndex ? requestAt(index) : own(index));
  return { original, clone, clock: original.clock, target: original.target };
}

async function backUp(cluster: LoggedCluster, work = async () => {}, options = {}): Promise<void> {
  const writer = cluster.start(options);
  await cluster.clock.advance(2000);
  await work();
  await cluster.clock.advance(10_000);
  writer.stop();
}

/** Returns the objects that `work` adds to the target, and leaves the target as it was. */
async function heldBack({ target }: LoggedCluster, work: () => Promise<void>) {
  const before = new Map(target.objects);
  await work();
  const added = [...target.objects].filter(([name]) => !before.has(name));
  target.objects.clear();
  for (const [name, content] of before) target.objects.set(name, content);
  return () => {
    for (const [name, content] of added) target.objects.set(name, content);
  };
}

async function choicesOf(cluster: LoggedCluster, query = {}): Promise<readonly string[]> {
  const error = await cluster.restore(query).catch((failure) => failure);
  expect(error.code).toBe('ambiguous');
  return error.message.match(/[\da-f]{8}-\d+-\d+/g);
}

function contentsOf(cluster: LoggedCluster, points: readonly string[]) {
  return Promise.all(points.map(async (point) => (await cluster.restore({ point })).content));
}

it.each([{ keepMs: minute }, { sizeBytesMax: 1 }])('a rival outlasts %o until the operator chooses', async (limit) => {
  const original = await LoggedCluster.create();
  const { clock, target } = original;
  await backUp(original, () => original.write(3), limit);
  const empty = await LoggedCluster.create({ beside: original });
  const writer = empty.start(limit);
  await clock.advance(63 * minute);
  expect(writer.status.missingMs).toBeGreaterThan(60 * minute);
  expect(await contentsOf(empty, await choicesOf(empty))).toEqual([empty.content, original.content]);
  for (const { timeline } of (await readCatalogs(target)).slice(0, 1)) await requestDefault(target, timeline, 1);
  await clock.advance(63 * minute);
  expect(target.named('/000001-')).toEqual([]);
});

it('a timeline that was written beside a newer one stays a rival when the beginning of that one expires', async () => {
  const original = await LoggedCluster.create();
  const { clock, target } = original;
  await backUp(original, () => original.write(3));
  const other = await LoggedCluster.create({ beside: original });
  const writer = other.start({ keepMs: minute });
  await clock.advance(2000);
  for (const { timeline } of (await readCatalogs(target)).slice(0, 1)) await requestDefault(target, timeline, 1);
  await clock.advance(5 * minute);
  expect(writer.status.missingMs).toBe(0);
  await backUp(original, () => original.write(3));
  for (let round = 0; round < 3; round++) {
    await clock.advance(5 * minute);
    await other.write(3);
    for (const { timeline } of (await readCatalogs(target)).slice(0, 1)) await requestBase(target, timeline, round);
  }
  await clock.advance(63 * minute);
  expect(writer.status.missingMs).toBeGreaterThan(0);
  expect(await contentsOf(other, await choicesOf(other))).toContainEqual(original.content);
});

describe("a clone's base backup", () => {
  it('is not mixed with the changes of the original, although only a role differs', async () => {
    const { original, clone, target } = await twins();
    target.onPut = (name) => (name.includes('/bases/') ? new Error('down') : 0);
    await backUp(original);
    const arrive = await heldBack(clone, async () => {
      target.onPut = () => 0;
      clone.setRole('of the clone');
      await backUp(clone);
    });
    target.onPut = (name) => (name.includes('/bases/') ? new Error('down') : 0);
    original.setRole('of the original');
    original.put('later', '');
    await backUp(original);
    arrive();
    const [catalog] = await readCatalogs(target);
    const { end, writer } = catalog?.changes.findLast(({ to }) => to === 3) ?? expect.fail();
    for (const timeline of [writer, shortIdOf(catalog?.timeline ?? expect.fail())]) {
      const outcome = await original.restore({ point: pointId({ ...end, timeline }) }).catch((error) => error);
      expect(outcome.message).toMatch(/another cluster|a clone/);
    }
    const base = catalog?.copies[0] ?? expect.fail();
    const point = pointId({ ...base.position, timeline: writerOfBase(base) });
    expect((await clone.restore({ point })).content).toEqual(clone.content);
  });

  it("does not make the original's expire", async () => {
    const { original, clone, clock } = await twins();
    await backUp(original);
    const arrive = await heldBack(clone, async () => {
      clone.put('of', 'the clone');
      await backUp(clone, undefined, { copyEveryMs: 5000 });
    });
    for (const value of ['the original', 'again']) original.put('of', value);
    await backUp(original);
    const { point, content } = await original.restore({ revision: 3 });
    arrive();
    original.start({ keepMs: minute });
    await clock.advance(3 * minute);
    expect(await contentsOf(original, await choicesOf(original, { point }))).toContainEqual(content);
  });
});

describe('between two listings of a large target', () => {
  async function listedSeldom(cluster: LoggedCluster) {
    const { target, clock } = cluster;
    const [name = ''] = target.named('/segments/').slice(-1);
    for (let count = 0; count < 3000; count++) {
      target.objects.set(name.replace(/-\d+(-\d+-\w+-\w+)$/, `-${count}$1`), await target.get(name));
    }
    const writer = cluster.start();
    await clock.advance(5000);
    expect(writer.status.missingMs).toBe(0);
    return writer;
  }

  it.each(['begins', 'continues'])('the gauge notices a cluster that %s a timeline of its own', async (what) => {
    const other = await LoggedCluster.create();
    const { clock, target } = other;
    const cluster = await LoggedCluster.create({ beside: other });
    other.put('of', 'the other');
    if (what === 'continues') await backUp(other);
    await backUp(cluster, async () => {
      for (const { timeline } of (await readCatalogs(target)).slice(0, 1)) await requestDefault(target, timeline, 1);
      await clock.advance(20_000);
    });
    const writer = await listedSeldom(cluster);
    other.start();
    await clock.advance(50_000);
    expect(writer.status.missingMs).toBeGreaterThan(0);
    await choicesOf(cluster);
  });
});

/** Both have applied the same 128 entries. */
function shareLog(original: LoggedCluster, clone: LoggedCluster): void {
  const [shared, own] = [original.requestAt, clone.requestAt];
  for (const cluster of [original, clone]) cluster.appliedIndex = 128;
  clone.requestAt = (index) => (index <= 128 ? shared(index) : own(index));
  clone.restart();
}

it('a writer that continues a timeline without proof from the log stores all of its roles', async () => {
  const { original, clone } = await twins();
  shareLog(original, clone);
  await backUp(original, async () => original.setRole('of the original'));
  for (const name of ['of the clone', 'later']) clone.setRole(name);
  const { requestAt, appliedIndex } = clone;
  clone.requestAt = (index) => (index >= appliedIndex ? requestAt(index) : undefined);
  await backUp(clone);
  expect((await clone.restore()).content).toEqual(clone.content);
});

it('a member that began empty was not restored from a timeline without stamps', async () => {
  const original = await LoggedCluster.create();
  original.requestAt = () => undefined;
  await backUp(original, () => original.write(3));
  const empty = await LoggedCluster.create({ beside: original });
  for (let count = 0; count < 10; count++) empty.put('new', `${count}`);
  await backUp(empty);
  expect(await contentsOf(empty, await choicesOf(empty))).toEqual([empty.content, original.content]);
});

it.each(['is behind', 'has other records', 'has compacted its own'])(
  'a stamp from before the last changes of a timeline does not vouch for a clone that %s',
  async (what) => {
    const { original, clone } = await twins();
    await backUp(original);
    for (const key of ['of', 'the original']) original.put(key, '');
    // The next leader got these changes in a snapshot.
    original.requestAt = () => undefined;
    await backUp(original);
    for (let count = what === 'is behind' ? 1 : 5; count > 0; count--) clone.put('of', 'the clone');
    if (what === 'has compacted its own') clone.compact();
    await backUp(clone);
    expect(await contentsOf(clone, await choicesOf(clone))).toEqual([clone.content, original.content]);
  },
);

it('nor does one that 0.4.0 has stored, without a mark', async () => {
  const { original, clone } = await twins();
  await backUp(original);
  for (const key of ['of', 'the original']) original.put(key, '');
  original.requestAt = () => undefined;
  const { stringify } = JSON;
  const unmarked = (value: unknown) => stringify(value, (key, part) => (key === 'isStale' ? undefined : part));
  {
    using _ = vi.spyOn(JSON, 'stringify').mockImplementation(unmarked);
    await backUp(original);
  }
  for (let count = 0; count < 5; count++) clone.put('of', 'the clone');
  clone.compact();
  await backUp(clone);
  expect(await contentsOf(clone, await choicesOf(clone))).toEqual([clone.content, original.content]);
});

/** The cluster as `backup run` sees it: without log and steps. */
function polled({ source }: LoggedCluster): BackupSource {
  return {
    clusterId: source.clusterId,
    get revision() {
      return source.revision;
    },
    get compactRevision() {
      return source.compactRevision;
    },
    open: async (after) => Object.assign(await source.open(after), { step: undefined }) as never,
    copy: () => source.copy().then(({ revision, chunks }) => ({ revision, chunks })),
  };
}

it('a polling writer does not presume that a timeline written beside its own is of its cluster', async () => {
  const { original, clone, clock } = await twins();
  for (let count = 0; count < 10; count++) clone.put('of', 'the clone');
  clone.compact();
  const arrive = await heldBack(original, async () => {
    const dying = original.start({ source: polled(original) });
    await original.write(3);
    await clock.advance(2 * minute);
    dying.stop();
  });
  clone.start({ source: polled(clone) });
  await clock.advance(10_000);
  arrive();
  await clock.advance(5 * minute);
  expect(await contentsOf(clone, await choicesOf(clone))).toEqual([clone.content, original.content]);
});

it('a copy of a member’s memory does not vouch for the roles in a timeline', async () => {
  const { original, clone } = await twins();
  const memory = { disk: new SimulatedDisk(), path: '/place' };
  shareLog(original, clone);
  await backUp(original, undefined, { memory });
  await backUp(original, async () => original.setRole('of the original'));
  for (const name of ['of the clone', 'later']) clone.setRole(name);
  const { requestAt, appliedIndex } = clone;
  clone.requestAt = (index) => (index >= appliedIndex ? requestAt(index) : undefined);
  await backUp(clone, undefined, { memory });
  expect((await clone.restore()).content).toEqual(clone.content);
});

describe('when one branch of a timeline overtakes the other', () => {
  /** The original has stored one write. The clone's two writes have not arrived. */
  async function shared() {
    const { original, clone } = await twins();
    await backUp(original);
    const arrive = await heldBack(clone, () => backUp(clone, () => clone.write(2)));
    await backUp(original, () => original.write(1));
    return { original, clone, arrive };
  }

  it('a point that names the timeline is refused', async () => {
    const { original, arrive } = await shared();
    const { point } = await original.restore();
    arrive();
    expect(await contentsOf(original, await choicesOf(original, { point }))).toContainEqual(original.content);
  });

  it('a verification fails, and asks for a base backup', async () => {
    const { original, arrive } = await shared();
    const { target } = original;
    const verify = async () => {
      const [catalog = expect.fail()] = await readCatalogs(target);
      await verifyOneBranch(catalog, { target, format: { compression: compressionNow } }, 1);
    };
    await verify();
    arrive();
    await expect(verify()).rejects.toThrow('has other changes than the rest of its timeline');
    expect(target.named('/notes/base-')).toHaveLength(1);
  });

  it('the choices keep their meaning', async () => {
    const { original, clone, arrive } = await shared();
    const { content } = original;
    const overtake = await heldBack(original, () => backUp(original, () => original.write(5)));
    arrive();
    await backUp(await LoggedCluster.create({ beside: original }));
    const choices = await choicesOf(original);
    overtake();
    expect(await contentsOf(original, choices)).toEqual([[], clone.content, content]);
  });
});

describe("a segment of a running machine's clone, which has the same writer's id", () => {
  async function withClonedSegment(seconds: number) {
    const { original, clone, clock, target } = await twins();
    const random = { bytes: (count: number) => new Uint8Array(count) };
    shareLog(original, clone);
    await backUp(original);
    for (let count = 0; count < 25; count++) clone.put('of', 'the clone');
    const arrive = await heldBack(clone, () => backUp(clone, undefined, { random }));
    const writer = original.start({ random } as object);
    await original.write(seconds);
    return { original, clock, target, writer, arrive };
  }

  it('turns the gauge red', async () => {
    const { original, clock, writer, arrive } = await withClonedSegment(3);
    arrive();
    await clock.advance(minute);
    expect(writer.status.missingMs).toBeGreaterThan(0);
    expect((await contentsOf(original, (await choicesOf(original)).slice(0, 1)))[0]).toEqual(original.content);
  });

  it("is not taken for a merge of the original's", async () => {
    const { original, clock, writer, arrive } = await withClonedSegment(30);
    original.forgetPast();
    arrive();
    await clock.advance(minute);
    expect(writer.status.missingMs).toBe(0);
    expect((await original.restore()).content).toEqual(original.content);
  });
});

it('a member that has outrun its timeline proves it with the stamp on its disk', async () => {
  const cluster = await LoggedCluster.create();
  const memory = { disk: new SimulatedDisk(), path: '/place' };
  await backUp(cluster, () => cluster.write(3), { memory });
  cluster.forgetPast();
  cluster.restart();
  cluster.start({ memory });
  await cluster.clock.advance(10_000);
  expect((await cluster.restore()).content).toEqual(cluster.content);
});

it.each([true, false])('the last writer is replaced while the target is down: stamp copied %s', async (isCopied) => {
  const cluster = await LoggedCluster.create();
  const { clock, target } = cluster;
  const former = cluster.start();
  await cluster.write(20);
  former.stop();
  cluster.restart({ othersStamps: async () => [isCopied ? former.stamps : {}] });
  const list = target.list.bind(target);
  target.list = () => Promise.reject(new Error('down'));
  const memory = { disk: new SimulatedDisk(), path: '/place' };
  const follower = cluster.start({ memory, isResponsible: () => false });
  await cluster.write(30);
  follower.stop();
  target.list = list;
  cluster.forgetPast();
  cluster.restart({ othersStamps: async () => [{}] });
  cluster.start({ memory });
  await clock.advance(10_000);
  if (isCopied) expect((await cluster.restore()).content).toEqual(cluster.content);
  else expect((await contentsOf(cluster, await choicesOf(cluster)))[0]).toEqual(cluster.content);
});

it.each([
  ['keeps its timeline', 'none', 0],
  ['keeps its timeline if another member has stored the last segment', 'leader', 0],
  ['has a rival if its original has stored more than it had', 'original', 1],
  ['has a rival if it had passed its original under the same host name', 'overtaken', 1],
])('data that moves to another host during a long outage of the target %s', async (_, other, rivalTimelines) => {
  const { original, clone: moved, clock, target } = await twins();
  // A compaction removes this record, which would prove whose timeline it is.
  for (const cluster of [original, moved]) cluster.put('counter', 'first');
  shareLog(original, moved);
  const memory = { disk: new SimulatedDisk(), path: '/place' };
  await backUp(original, undefined, { memory, host: 'pod-1:/data' });
  const leader = other === 'none' ? undefined : original.start();
  for (const cluster of other === 'leader' ? [original, moved] : leader ? [original] : []) cluster.put('counter', '2');
  if (other === 'leader') moved.requestAt = original.requestAt;
  await clock.advance(10_000);
  leader?.stop();
  if (other === 'overtaken') moved.forgetPast();
  const list = target.list.bind(target);
  target.list = () => Promise.reject(new Error('down'));
  for (const host of ['pod-2:/data', 'pod-3:/data']) {
    await backUp(moved, () => moved.write(20), { memory, host });
    moved.forgetPast();
    moved.restart();
  }
  target.list = list;
  const othersStamps = async () => [other === 'leader' ? leader?.stamps : {}];
  moved.restart({ othersStamps });
  const writer = moved.start({ memory, host: 'pod-3:/data' });
  await clock.advance(10_000);
  expect(writer.status).toMatchObject({ rivalTimelines, isWriting: true });
  if (rivalTimelines === 0) expect((await moved.restore()).content).toEqual(moved.content);
});

it.each([
  ['is a rival if no member remembers its stamp, although the leader has written to it before', 'b', 1],
  ['is no rival for its writer, whose database was behind its log after a crash', 'a', 0],
])('a timeline that the data has outrun %s', async (_, memberId, rivalTimelines) => {
  const cluster = await LoggedCluster.create();
  const memory = { disk: new SimulatedDisk(), path: '/place' };
  await backUp(cluster, () => cluster.write(20), { memory });
  cluster.restart({ memberId });
  await backUp(cluster, () => cluster.write(3), memberId === 'a' ? { memory } : {});
  cluster.forgetPast();
  cluster.restart({ memberIds: () => ['a', 'b', 'c'], othersStamps: async () => [{}, { 3: 3 }] });
  const log = Object.assign(cluster, { appliedIndex: 0, syncedIndex: cluster.appliedIndex });
  const writer = cluster.start({ memory });
  log.appliedIndex = log.syncedIndex;
  await cluster.clock.advance(10_000);
  expect(writer.status).toMatchObject({ rivalTimelines, isWriting: true });
});
