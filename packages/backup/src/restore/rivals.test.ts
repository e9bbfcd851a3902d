import { SimulatedDisk } from '@quorate/ports/simulated';
import { describe, expect, it } from 'vitest';
import { readCatalogs } from '../catalog/catalog.ts';
import { suspectNoteName } from '../catalog/names.ts';
import { requestDefault } from '../catalog/notes.ts';
import { reachableSpans } from '../catalog/spans.ts';
import { LoggedCluster } from '../testdata/logged-cluster.ts';

const minute = 60_000;

/** A cluster that began empty beside the timeline of an earlier one, and has overtaken it. */
async function afterLostDisk() {
  const original = await LoggedCluster.create();
  const former = original.start();
  await original.write(10);
  await original.clock.advance(10_000);
  former.stop();
  const empty = await LoggedCluster.create({ beside: original });
  for (let count = 0; count < 50; count++) empty.put('new', `${count}`);
  return { original, empty, clock: empty.clock, target: empty.target };
}

function flipSegments({ target }: LoggedCluster, part: string): void {
  for (const name of target.named('/segments/').filter((each) => each.includes(part))) target.flip(name, -1);
}

it('the gauge counts beside a rival, through a restart, until the cluster is made the default', async () => {
  const { original, empty, clock, target } = await afterLostDisk();
  const { point } = await original.restore();
  const former = empty.start();
  await clock.advance(minute);
  former.stop();
  const writer = empty.start();
  await clock.advance(3000);
  expect(writer.status.missingMs).toBeGreaterThan(minute);
  for (const { timeline } of (await readCatalogs(target)).slice(0, 1)) await requestDefault(target, timeline, 1);
  await clock.advance(minute);
  expect(writer.status).toMatchObject({ missingMs: 0, rivalTimelines: 0, restarts: 0 });
  expect(await readCatalogs(target)).toHaveLength(3);
  expect((await empty.restore()).content).toEqual(empty.content);
  expect((await empty.restore({ point })).content).toEqual(original.content);
});

it('a restore rules out no rival if the segments of the newest timeline cannot be read', async () => {
  const { empty, clock } = await afterLostDisk();
  const writer = empty.start();
  await clock.advance(10_000);
  writer.stop();
  flipSegments(empty, '/000002-');
  await expect(empty.restore()).rejects.toMatchObject({ code: 'ambiguous' });
});

it('a writer rules out no rival if the segments of the timeline before cannot be read', async () => {
  const { empty, clock } = await afterLostDisk();
  flipSegments(empty, '/000001-');
  const writer = empty.start();
  await clock.advance(10_000);
  expect(writer.status.rivalTimelines).toBe(1);
  await expect(empty.restore()).rejects.toMatchObject({ code: 'ambiguous' });
});

it.each(['a stamp', 'a proof'])(
  'a late timeline is no rival for a leader whose log is too short for %s',
  async (what) => {
    const cluster = await LoggedCluster.create();
    const { target } = cluster;
    const former = cluster.start();
    await cluster.write(20);
    former.stop();
    const arrive = target.holdBack();
    if (what === 'a stamp') cluster.requestAt = () => undefined;
    else {
      const backMs = cluster.clock.monotonicMs() + minute;
      const othersStamps = async () => [cluster.clock.monotonicMs() > backMs ? former.stamps : undefined];
      cluster.forgetPast();
      cluster.restart({ othersStamps });
    }
    const writer = cluster.start();
    await cluster.write(3);
    arrive();
    await cluster.write(90);
    await cluster.clock.advance(10_000);
    expect(writer.status).toMatchObject({ missingMs: 0, rivalTimelines: 0, restarts: 1 });
    expect((await cluster.restore()).content).toEqual(cluster.content);
  },
);

it.each([false, true])(
  'a late timeline without any request is a rival only if its writer goes on: %s',
  async (goesOn) => {
    const empty = await LoggedCluster.create();
    const cluster = await LoggedCluster.create({ beside: empty });
    const writer = cluster.start();
    await cluster.write(20);
    empty.requestAt = () => new Uint8Array(0);
    const arrive = empty.target.holdBack();
    const other = empty.start();
    await cluster.clock.advance(1500);
    if (!goesOn) other.stop();
    arrive();
    await cluster.write(300);
    await cluster.clock.advance(10_000);
    expect(writer.status.rivalTimelines > 0).toBe(goesOn);
    const restored = await cluster.restore().catch((error) => error);
    expect(restored).toMatchObject(goesOn ? { code: 'ambiguous' } : { content: cluster.content });
  },
);

it('a late timeline without any request is settled when the first keys come', async () => {
  const cluster = await LoggedCluster.create();
  const { requestAt, clock, target } = cluster;
  cluster.requestAt = (index) => (index > 1 ? requestAt(index) : new Uint8Array(0));
  const former = cluster.start();
  await clock.advance(40_000);
  former.stop();
  const arrive = target.holdBack();
  cluster.start();
  await clock.advance(3000);
  arrive();
  await clock.advance(2 * minute);
  await cluster.write(90);
  await clock.advance(10_000);
  expect((await cluster.restore()).content).toEqual(cluster.content);
});

it.each([true, false])(
  'a timeline that the data has outrun is no rival if a member knows its last entry: %s',
  async (knows) => {
    const cluster = await LoggedCluster.create();
    cluster.appliedIndex = 1100;
    cluster.forgetPast();
    cluster.restart();
    const former = cluster.start();
    await cluster.write(20);
    former.stop();
    cluster.forgetPast();
    cluster.restart({ othersStamps: async () => [knows ? former.stamps : {}] });
    const writer = cluster.start({ memory: { disk: new SimulatedDisk(), path: '/state' } });
    await cluster.write(20);
    expect(writer.status.rivalTimelines).toBe(knows ? 0 : 1);
  },
);

/** Two clusters with the same log so far, all of which is stored. No writer runs. */
async function cloned() {
  const original = await LoggedCluster.create();
  const clone = await LoggedCluster.create({ beside: original });
  const { clock, target } = original;
  const writer = original.start();
  for (let count = 0; count < 35; count++) for (const each of [original, clone]) each.put('shared', `${count}`);
  await clock.advance(10_000);
  writer.stop();
  const [{ appliedIndex }, own] = [original, clone.requestAt];
  clone.requestAt = (index) => (index <= appliedIndex ? original.requestAt(index) : own(index));
  clone.restart();
  return { original, clone, clock, target };
}

async function noteInNewest({ target }: LoggedCluster, what: 'default' | 'suspect'): Promise<void> {
  for (const { timeline } of (await readCatalogs(target)).slice(0, 1)) {
    if (what === 'default') await requestDefault(target, timeline, 1);
    else await target.put(suspectNoteName(timeline, 'abc'), new Uint8Array(0));
  }
}

/** The refusal of a default restore, and what its choices contain. */
async function refusalOf(cluster: LoggedCluster) {
  const error = await cluster.restore().catch((failure) => failure);
  expect(error.code).toBe('ambiguous');
  const points: string[] = error.message.match(/[\da-f]{8}-\d+-\d+/g);
  const restores = await Promise.all(points.map((point) => cluster.restore({ point })));
  return { message: error.message, contents: restores.map(({ content }) => content) };
}

describe('a cluster that was made the default', () => {
  it.each([
    { isIdle: false, restarts: false },
    { isIdle: true, restarts: false },
    { isIdle: true, restarts: true },
  ])('is not replaced by a clone that still runs: %o', async ({ isIdle, restarts }) => {
    const { original, clone, clock } = await cloned();
    let ofClone = clone.start({ host: 'staging' });
    await clone.write(10);
    if (!isIdle) original.put('of', 'the original');
    const writer = original.start({ host: 'production' });
    await clock.advance(5000);
    if (!isIdle) clone.forgetPast();
    await noteInNewest(original, 'default');
    await clock.advance(20_000);
    writer.stop();
    if (restarts) ofClone.stop();
    if (restarts) ofClone = clone.start({ host: 'staging' });
    await clock.advance(2 * minute);
    expect(ofClone.status.missingMs).toBeGreaterThan(minute);
    const { message, contents } = await refusalOf(original);
    expect(contents).toEqual([original.content, clone.content]);
    expect(message).toMatch(/by "production".*by "staging"/);
  });

  it('is not replaced by a restored cluster that begins its second timeline', async () => {
    const { original, clock } = await cloned();
    const { cluster: rehearsal } = await original.restore({ bumpRevision: 1000 });
    const former = rehearsal.start();
    await rehearsal.write(10);
    former.stop();
    const writer = original.start();
    await clock.advance(5000);
    for (const { timeline } of (await readCatalogs(original.target)).slice(1)) {
      await requestDefault(original.target, timeline, 1);
    }
    await clock.advance(20_000);
    writer.stop();
    expect((await original.restore()).content).toEqual(original.content);
    rehearsal.forgetPast();
    rehearsal.restart();
    await clock.advance(1000);
    rehearsal.start();
    await clock.advance(10_000);
    expect((await refusalOf(original)).contents).toEqual([rehearsal.content, original.content]);
  });

  it('is offered by a restore before its first base backup, although the last one is of the rejected cluster', async () => {
    const { original, empty, clock, target } = await afterLostDisk();
    const other = empty.start();
    await clock.advance(5000);
    other.stop();
    original.start();
    await clock.advance(5000);
    target.onPut = (name) => (name.includes('/bases/') ? new Error('no space left on device') : 0);
    for (const { timeline } of (await readCatalogs(target)).slice(1)) await requestDefault(target, timeline, 1);
    await clock.advance(20_000);
    expect(await readCatalogs(target)).toHaveLength(3);
    expect((await refusalOf(original)).contents).toEqual([empty.content, original.content]);
  });
});

describe('a new timeline', () => {
  it('inherits the rivals of the one before', async () => {
    const { original, empty, clock } = await afterLostDisk();
    const writer = empty.start();
    await clock.advance(5000);
    await noteInNewest(empty, 'suspect');
    await clock.advance(20_000);
    expect(await readCatalogs(empty.target)).toHaveLength(3);
    expect(writer.status.rivalTimelines).toBe(1);
    expect((await refusalOf(empty)).contents).toEqual([empty.content, original.content]);
  });

  it('has a rival in one that another cluster has begun after its own', async () => {
    const { original, clock } = await cloned();
    await noteInNewest(original, 'suspect');
    const { cluster: restored } = await original.restore({ bumpRevision: 1000 });
    const writer = restored.start();
    await restored.write(10);
    await clock.advance(10_000);
    writer.stop();
    original.start();
    await clock.advance(5000);
    expect((await refusalOf(original)).contents).toEqual([original.content, restored.content]);
  });
});

describe('a segment beside the branch', () => {
  /** The original has stored later changes than that segment has. No writer runs. */
  async function withStray(of: 'original' | 'clone') {
    const clusters = await cloned();
    const { original, clock, target, [of]: author } = clusters;
    const before = new Map(target.objects);
    author.put('of', of);
    const former = author.start();
    await clock.advance(3000);
    former.stop();
    const [stray = ''] = target.named('/segments/').filter((name) => !before.has(name));
    const content = await target.get(stray);
    target.objects.clear();
    for (const [name, each] of before) target.objects.set(name, each);
    original.restart();
    original.put('of', 'the original again');
    const writer = original.start();
    await original.write(20);
    await clock.advance(10_000);
    writer.stop();
    target.objects.set(stray, content);
    return { ...clusters, stray };
  }

  it("that is a clone's keeps the next leader's gauge red, and both branches are offered", async () => {
    const { original, clone, clock } = await withStray('clone');
    expect((await refusalOf(original)).contents).toEqual([original.content, clone.content]);
    const writer = original.start();
    await clock.advance(10_000);
    expect(writer.status.missingMs).toBeGreaterThan(0);
    expect((await refusalOf(original)).contents).toEqual([original.content, original.content, clone.content]);
  });

  it('that is damaged keeps the gauge red until there is a new base backup', async () => {
    const { original, clock, target, stray } = await withStray('original');
    target.flip(stray);
    await expect(original.restore()).rejects.toThrow('a segment that would rule that out is damaged');
    target.onPut = (name) => (name.includes('/bases/') ? 20_000 : 0);
    const writer = original.start();
    await clock.advance(15_000);
    expect(writer.status.missingMs).toBeGreaterThan(10_000);
    await clock.advance(15_000);
    expect(writer.status).toMatchObject({ missingMs: 0, restarts: 0 });
    expect((await original.restore()).content).toEqual(original.content);
  });

  it('that is damaged later fails the verification, which asks for a base backup', async () => {
    const { original, clock, target, stray } = await withStray('original');
    original.start();
    await clock.advance(5000);
    expect(target.named('.last')).toHaveLength(1);
    expect((await original.restore()).content).toEqual(original.content);
    target.flip(stray);
    const verifier = original.startVerifier();
    await clock.runUntil(() => verifier.status.failures > 0 || verifier.status.verifiedMs !== undefined, 60 * minute);
    expect(verifier.status.problem).toContain(`${stray} is damaged`);
    await clock.advance(20_000);
    expect((await original.restore()).content).toEqual(original.content);
  });
});

it("the gauge is red while the only base backup may be a clone's", async () => {
  const original = await LoggedCluster.create();
  const clone = await LoggedCluster.create({ beside: original });
  const { clock, target } = original;
  for (const each of [original, clone]) each.put('shared', '');
  target.onPut = (name) => (name.includes('/segments/') ? 2000 : 0);
  const former = clone.start();
  await clock.advance(2000);
  clone.put('of', 'the clone');
  await clock.advance(2000);
  former.stop();
  const own = original.requestAt;
  original.requestAt = (index) => (index <= 2 ? clone.requestAt(index) : own(index));
  for (const value of ['the original', 'again']) original.put('of', value);
  target.onPut = (name) => (name.includes('/bases/') ? 20_000 : 0);
  const writer = original.start();
  await clock.advance(15_000);
  await expect(original.restore()).rejects.toThrow('two different records');
  expect(writer.status.missingMs).toBeGreaterThan(10_000);
  await clock.advance(15_000);
  expect(writer.status.missingMs).toBe(0);
  expect((await original.restore()).content).toEqual(original.content);
});

it('the writes after a first leader that was killed within seconds are a gap, which nothing promises', async () => {
  const cluster = await LoggedCluster.create();
  const { requestAt, clock, target } = cluster;
  cluster.requestAt = (index) => (index > 1 ? requestAt(index) : new Uint8Array(0));
  const former = cluster.start();
  await clock.advance(3000);
  former.stop();
  await cluster.write(5);
  const atMs = clock.wallMs();
  await cluster.write(5);
  target.onPut = (name) => (name.includes('/bases/') ? 20_000 : 0);
  const writer = cluster.start();
  await clock.advance(15_000);
  expect(writer.status.missingMs).toBeGreaterThan(10_000);
  await clock.advance(15_000);
  expect(writer.status).toMatchObject({ missingMs: 0, restarts: 1 });
  expect((await readCatalogs(target)).flatMap(reachableSpans)).toMatchObject([{ fromRevision: 11 }, { toRevision: 1 }]);
  await expect(cluster.restore({ atMs })).rejects.toMatchObject({ code: 'unreachable' });
  expect((await cluster.restore()).content).toEqual(cluster.content);
});

it.each([
  { ahead: 0, restarts: false },
  { ahead: 15, restarts: false },
  { ahead: 0, restarts: true },
  { ahead: 0, restarts: true, lost: '/bases/' },
])('a shared past does not vouch for a timeline beside a clone’s: %o', async ({ ahead, restarts, lost }) => {
  const { original, clone, target } = await cloned();
  const dying = original.start();
  await original.write(10);
  dying.stop();
  const arrive = target.holdBack();
  await clone.write(ahead);
  const writer = clone.start();
  await clone.write(16 - ahead);
  if (restarts) writer.stop();
  if (lost) for (const name of target.named(lost)) target.objects.delete(name);
  clone.forgetPast(5);
  arrive();
  if (restarts) clone.restart();
  if (restarts) clone.start();
  await clone.write(90);
  await expect(clone.restore()).rejects.toMatchObject({ code: 'ambiguous' });
});
