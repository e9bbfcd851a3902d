import { silentLogger } from '@quorate/ports';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { Sharing } from '@quorate/scheduler';
import { describe, expect, it } from 'vitest';
import { readCatalogs } from './catalog/catalog.ts';
import { PastPoints } from './restore/past-points.ts';
import { DatabaseSource } from './source/database-source.ts';
import { LoggedCluster, offeredIn } from './testdata/logged-cluster.ts';
import { clusterId, compressionNow } from './testdata/small-cluster.ts';

const second = 1000;
const minute = 60 * second;

/** The recovery points that the default restore offers in place of choosing one. */
async function choicesOf(cluster: LoggedCluster): Promise<readonly string[]> {
  const error = await cluster.restore().catch((failure) => failure);
  expect(error).toMatchObject({ code: 'ambiguous' });
  return error.message.match(/[\da-f]{8}-\d+-\d+/g);
}

async function contentsOfChoices(cluster: LoggedCluster) {
  const contents = (await choicesOf(cluster)).map(async (point) => (await cluster.restore({ point })).content);
  return new Set(await Promise.all(contents));
}

const twoMembers = {
  name: 'a',
  initialCluster: 'a=http://10.0.0.1:2380,b=http://10.0.0.2:2380',
  initialAdvertisePeerUrls: 'http://10.0.0.1:2380',
};

describe('a member whose data differs', () => {
  /** Two members of a cluster of three. The third has the data of `right`. */
  async function members() {
    const right = await LoggedCluster.create();
    const odd = await LoggedCluster.create({ beside: right });
    odd.requestAt = right.requestAt;
    const state = { leader: odd, suspects: [] as string[], isThirdDown: false, memberIds: ['right', 'odd', 'third'] };
    const writers = Object.entries({ right, odd }).map(([memberId, member]) => {
      member.restart({
        memberId,
        memberIds: () => state.memberIds,
        suspects: () => state.suspects.filter((id) => id === memberId),
        async confirm() {
          if (state.isThirdDown) throw new Error('no majority');
          return member.content.join() === right.content.join();
        },
      });
      return member.start({ isResponsible: () => state.leader === member });
    });
    const put = (key: string, oddValue = 'right') => [right.put(key, 'right'), odd.put(key, oddValue)];
    return { right, odd, state, put, writers, clock: right.clock };
  }

  it('stores no base backup and turns red, and the next leader takes one at once', async () => {
    const { right, state, put, writers, clock } = await members();
    put('a', 'wrong');
    put('b');
    await clock.advance(minute);
    expect(right.target.named('.last')).toEqual([]);
    expect(writers[1]?.status.problem).toContain('a majority has other keys');
    expect(writers[1]?.status.missingMs).toBeGreaterThan(50 * second);
    state.leader = right;
    await clock.advance(3 * second);
    expect(writers[0]?.status).toMatchObject({ missingMs: 0, problem: undefined });
    expect(await right.restore()).toMatchObject({ content: right.content, isSuspect: false });
  });

  it('has no base backup counted while no majority responds', async () => {
    const { right, state, put, writers, clock } = await members();
    state.isThirdDown = true;
    put('a');
    await clock.advance(10 * second);
    expect(writers[1]?.status).toMatchObject({ problem: 'no majority', copiedMs: undefined });
    state.isThirdDown = false;
    await clock.advance(20 * second);
    expect((await right.restore()).content).toEqual(right.content);
  });

  async function afterWrongSegment() {
    const cluster = await members();
    await cluster.clock.advance(5 * second);
    cluster.put('a', 'wrong');
    cluster.put('b');
    await cluster.clock.advance(10 * second);
    cluster.state.leader = cluster.right;
    await cluster.clock.advance(5 * second);
    return cluster;
  }

  it('has its segments marked when that is found, so that no default restore gives them', async () => {
    const { right, odd, state, writers, clock } = await afterWrongSegment();
    right.target.onPut = (name) => (name.includes('/000002-') ? new Error('down') : 0);
    state.suspects = ['odd'];
    await clock.advance(minute);
    expect(writers[0]?.status.missingMs).toBeGreaterThan(30 * second);
    const error = await right.restore().catch((failure) => failure);
    expect(error.message).toContain('some values may be wrong');
    const { point, revision, ...suspect } = await right.restore({ allowsSuspect: true });
    expect(suspect).toMatchObject({ content: odd.content, isSuspect: true });
    for (const query of [{ point }, { revision }])
      await expect(right.restore(query)).rejects.toThrow('--allow-suspect');
    const reading = { target: right.target, clusterId, clock, compression: compressionNow, requireSpace() {} };
    const points = new PastPoints({
      ...reading,
      disk: new SimulatedDisk(),
      folder: '/past',
      sharing: new Sharing({ clock }),
    });
    await expect(points.read({ point }, async () => {})).rejects.toThrow('some values may be wrong');
    right.target.onPut = () => 0;
    await clock.advance(minute);
    expect(writers[0]?.status).toMatchObject({ missingMs: 0, restarts: 1 });
    expect(await right.restore()).toMatchObject({ content: right.content, isSuspect: false });
    const [after = ''] = offeredIn(await right.restore({ point }).catch((failure) => failure));
    expect(await right.restore({ point: after })).toMatchObject({ content: right.content, isSuspect: false });
  });

  it('has the points before its first segment offered instead', async () => {
    const { right, odd, state, put, clock } = await members();
    state.leader = right;
    put('a');
    await clock.advance(10 * second);
    const { content } = right;
    state.leader = odd;
    put('b', 'wrong');
    put('c');
    await clock.advance(10 * second);
    state.suspects = ['odd'];
    await clock.advance(10 * second);
    const [before = ''] = offeredIn(await right.restore({ revision: 3 }).catch((failure) => failure));
    expect(await right.restore({ point: before })).toMatchObject({ content, isSuspect: false });
  });

  it('is made up for by a base backup when it is removed without anybody saying why', async () => {
    const { right, state, clock } = await afterWrongSegment();
    state.memberIds = ['right', 'third'];
    await clock.advance(40 * second);
    expect((await right.restore()).content).toEqual(right.content);
  });

  it('is not continued by a leader that has another last record', async () => {
    const { right, state, put, clock } = await members();
    await clock.advance(5 * second);
    put('a', 'wrong');
    await clock.advance(10 * second);
    state.leader = right;
    await clock.advance(5 * second);
    expect((await right.restore()).content).toEqual(right.content);
  });
});

describe('a clone', () => {
  /** Both have the same data and log so far, and all of it is stored. */
  async function cloned() {
    const original = await LoggedCluster.create();
    const clone = await LoggedCluster.create({ beside: original });
    const writer = original.start();
    await original.clock.advance(2 * second);
    for (const cluster of [original, clone]) cluster.put('shared', '');
    await original.clock.advance(10 * second);
    const [{ appliedIndex }, own] = [original, clone.requestAt];
    clone.requestAt = (index) => (index <= appliedIndex ? original.requestAt(index) : own(index));
    const write = async (seconds: number) => {
      for (let count = 0; count < seconds; count++) {
        original.put(`original ${count}`, '');
        clone.put(`clone ${count}`, '');
        await original.clock.advance(second);
      }
    };
    return { original, clone, writer, write };
  }

  it.each([0, 3000])('ends up in another timeline than its original (a put takes %i ms)', async (putMs) => {
    const { original, clone, writer, write } = await cloned();
    original.target.onPut = () => putMs;
    const writers = [writer, clone.start()];
    await original.clock.advance(2 * second);
    await write(30);
    await original.clock.advance(minute);
    expect(writers.some(({ status }) => status.restarts > 0)).toBe(true);
    expect(writers.map(({ status }) => status.missingMs > 30 * second)).toEqual([true, true]);
    expect([...(await contentsOfChoices(original))]).toEqual(expect.arrayContaining([original.content, clone.content]));
  });

  it('with a timeline of its own is reported by both writers and by a restore, until that is removed', async () => {
    const original = await LoggedCluster.create();
    const { clock, target } = original;
    const warnings: string[] = [];
    const writer = original.start({ logger: { ...silentLogger, warn: (message) => void warnings.push(message) } });
    await original.write(40);
    expect(writer.status.rivalTimelines).toBe(0);
    expect(await original.restore(twoMembers)).toMatchObject({ hasRivals: false, isRevisionAmbiguous: false });
    const clone = await LoggedCluster.create({ beside: original });
    const other = clone.start();
    await clone.write(10);
    await clock.advance(minute);
    expect([writer, other].map(({ status }) => status.rivalTimelines)).toEqual([1, 1]);
    expect(warnings).toEqual([expect.stringContaining('another cluster with this id')]);
    const restores = (await choicesOf(original)).map((point) => original.restore({ point, ...twoMembers }));
    expect(await Promise.all(restores)).toMatchObject([
      { revision: 11, hasRivals: true, isRevisionAmbiguous: true },
      { revision: 41, hasRivals: true, isRevisionAmbiguous: false },
    ]);
    other.stop();
    await target.remove(target.named('/000002-'));
    await clock.advance(minute);
    expect(writer.status.rivalTimelines).toBe(0);
    expect(await original.restore()).toMatchObject({ content: original.content, hasRivals: false });
  });

  it('that has shared a timeline unnoticed, as with an earlier release, leaves both branches restorable', async () => {
    const { original, clone, writer, write } = await cloned();
    const { target } = original;
    const list = target.list.bind(target);
    const writers = [writer, clone.start()];
    await original.clock.advance(2 * second);
    target.onPut = (name) => (name.includes('.heads/') ? new Error('not stored') : 0);
    target.list = () => Promise.reject(new Error('not listed'));
    await target.remove(target.named('.heads/'));
    await write(20);
    await original.clock.advance(10 * second);
    for (const each of writers) each.stop();
    target.list = list;
    expect(await readCatalogs(target)).toHaveLength(1);
    expect(await contentsOfChoices(original)).toEqual(new Set([original.content, clone.content]));
    await expect(original.restore({ revision: 10 })).rejects.toMatchObject({ code: 'ambiguous' });
    expect((await original.restore({ revision: 1 })).content).toEqual([]);
  });
});

describe('after a lost disk', () => {
  async function emptied(writes: number) {
    const original = await LoggedCluster.create();
    const writer = original.start();
    await original.write(30);
    await original.clock.advance(10 * second);
    writer.stop();
    const empty = await LoggedCluster.create({ beside: original });
    for (let count = 0; count < writes; count++) empty.put('new', `${count}`);
    return { original, empty };
  }

  it.each([1, 100])(
    'a restore shows both timelines, if %i writes came before the first base backup',
    async (writes) => {
      const { original, empty } = await emptied(writes);
      const writer = empty.start();
      await empty.clock.advance(10 * second);
      expect(writer.status.rivalTimelines).toBe(1);
      for (const point of await choicesOf(original)) expect((await original.restore({ point })).hasRivals).toBe(true);
      expect(await contentsOfChoices(original)).toEqual(new Set([empty.content, original.content]));
    },
  );

  it('it does so beside another cluster that has no base backup, and refuses if that one has written last', async () => {
    const { original, empty } = await emptied(1);
    const { clock, target } = original;
    const writer = empty.start();
    await clock.advance(10 * second);
    writer.stop();
    target.onPut = (name) => (name.includes('/bases/') ? new Error('no space left on device') : 0);
    const other = await LoggedCluster.create({ beside: original });
    other.start({ source: new DatabaseSource({ clusterId: 'f'.repeat(16), store: other.store, log: other }) });
    await other.write(10);
    expect(await choicesOf(original)).toHaveLength(2);
    await target.remove(target.named('/000002-'));
    await other.write(60);
    await expect(original.restore()).rejects.toThrow(`add --cluster ${clusterId}`);
    expect((await original.restore({ clusterId })).content).toEqual(original.content);
  });

  it('it does so although log and history are too short to prove anything, until the cluster is restored', async () => {
    const { original, empty } = await emptied(100);
    const disk = new SimulatedDisk();
    await disk.makeDirectory('/data');
    empty.compact();
    const { requestAt } = empty;
    empty.requestAt = (index) => (index > 90 ? requestAt(index) : undefined);
    const writer = empty.start({ memory: { disk, path: '/data/place' } });
    await empty.clock.advance(10 * second);
    const [, point = ''] = await choicesOf(original);
    writer.stop();
    const { cluster } = await original.restore({ point, bumpRevision: 1000 });
    const next = cluster.start();
    await cluster.clock.advance(10 * second);
    expect(next.status.rivalTimelines).toBe(0);
    expect(await cluster.restore()).toMatchObject({ content: original.content, hasRivals: false });
  });
});

describe('an earlier timeline', () => {
  async function memory() {
    const disk = new SimulatedDisk();
    await disk.makeDirectory('/data');
    return { disk, path: '/data/place' };
  }

  it.each([
    ['is no rival for a leader that has never read the target, if its last writer is a member', true],
    ['is a rival for a leader that has lost its data, but not its memory', false],
  ])('%s', async (_, isSame) => {
    const original = await LoggedCluster.create();
    const options = { memory: await memory() };
    const writers = [original.start(), original.start({ ...options, isResponsible: () => false })];
    await original.write(isSame ? 8 : 30);
    for (const writer of writers) writer.stop();
    const cluster = isSame ? original : await LoggedCluster.create({ beside: original });
    if (!isSame) {
      const writer = cluster.start({ ...options, isResponsible: () => false });
      await cluster.write(5);
      writer.stop();
    }
    cluster.forgetPast(40);
    cluster.restart(isSame ? { othersStamps: async () => [writers[0]?.stamps] } : {});
    const writer = cluster.start(options);
    await cluster.write(3);
    await cluster.clock.advance(10 * second);
    expect(writer.status.missingMs === 0).toBe(isSame);
    expect(await readCatalogs(cluster.target)).toHaveLength(isSame ? 1 : 2);
    if (isSame) expect((await cluster.restore()).content).toEqual(cluster.content);
    else expect(await choicesOf(cluster)).toHaveLength(2);
  });

  it.each([
    ['is no rival for a leader from a snapshot, once a member responds that remembers the log', 'same', 0],
    ['is a rival for such a leader if the members remember another log', 'other', 1],
    ['is a rival for such a leader if no member responds', 'silent', 1],
  ])('%s', async (_, others, rivalTimelines) => {
    const cluster = await LoggedCluster.create();
    const former = cluster.start();
    await cluster.write(20);
    former.stop();
    const remembered =
      others === 'same' ? former.stamps : Object.fromEntries(Object.keys(former.stamps).map((index) => [index, 1]));
    let response: typeof remembered | undefined;
    cluster.forgetPast(40);
    cluster.restart({ memberId: 'new', memberIds: () => undefined, othersStamps: async () => [{}, response] });
    const writer = cluster.start({ memory: await memory() });
    await cluster.clock.advance(10 * second);
    expect(writer.status.problem).toContain('does not respond');
    if (others !== 'silent') response = remembered;
    await cluster.clock.advance(2 * minute);
    expect(writer.status).toMatchObject({ rivalTimelines, problem: undefined });
    if (rivalTimelines === 0) expect((await cluster.restore()).content).toEqual(cluster.content);
    else expect(await choicesOf(cluster)).toHaveLength(2);
  });

  it('may be a rival if the segment that would tell cannot be read', async () => {
    const cluster = await LoggedCluster.create();
    const { target } = cluster;
    const former = cluster.start();
    await cluster.write(10);
    former.stop();
    const { point, cluster: restored } = await cluster.restore({ bumpRevision: 1000 });
    restored.start();
    await restored.write(10);
    expect((await cluster.restore({ point })).hasRivals).toBe(false);
    const get = target.get.bind(target);
    target.get = (name) => (name.includes('/000002-') ? Promise.reject(new Error('down')) : get(name));
    expect((await cluster.restore({ point })).hasRivals).toBe(true);
  });

  it.each([0, 1])('that is empty and proves nothing is reported if %i writes are left out', async (writes) => {
    const cluster = await LoggedCluster.create();
    const { requestAt, clock } = cluster;
    cluster.requestAt = (index) => (index > 1 ? requestAt(index) : new Uint8Array(0));
    const former = cluster.start();
    await clock.advance(3 * second);
    former.stop();
    cluster.setRole('reader');
    await cluster.write(writes);
    cluster.restart();
    const writer = cluster.start();
    await clock.advance(10 * second);
    expect(await readCatalogs(cluster.target)).toHaveLength(2);
    expect(writer.status).toMatchObject({ restarts: writes, rivalTimelines: 0 });
    expect((await cluster.restore()).content).toEqual(cluster.content);
  });

  const arrivals = [-200, 200].flatMap((seconds) => ['same', 'next'].map((leader) => ({ seconds, leader })));
  it.each(arrivals)('is no rival if it arrives late: $seconds s off, $leader leader', async ({ seconds, leader }) => {
    const cluster = await LoggedCluster.create();
    const { clock, target } = cluster;
    const wallMs = () => clock.wallMs() + seconds * second;
    const skewed = new Proxy(clock, {
      get: (_, key: 'wallMs') => (key === 'wallMs' ? wallMs : (clock[key] as () => number).bind(clock)),
    });
    const former = cluster.start({ clock: skewed });
    await cluster.write(10);
    former.stop();
    const arrive = target.holdBack();
    let writer = cluster.start();
    await cluster.write(3);
    if (leader === 'next') writer.stop();
    arrive();
    if (leader === 'next') writer = cluster.start();
    await cluster.write(90);
    await clock.advance(10 * second);
    // The next leader continues a timeline that seems newer.
    expect(writer.status).toMatchObject({ missingMs: 0, restarts: leader === 'next' && seconds > 0 ? 0 : 1 });
    expect((await cluster.restore()).content).toEqual(cluster.content);
  });
});

describe('while the target is down', () => {
  it.each(['leader changes', 'restarts'])('%s do not make the missing changes younger', async (what) => {
    const cluster = await LoggedCluster.create();
    const { target, clock } = cluster;
    const disk = new SimulatedDisk();
    await disk.makeDirectory('/data');
    let leader = 0;
    // All follow one source here, so none may drop what another needs.
    cluster.source.release = () => {};
    const start = (id: number) =>
      cluster.start({ isResponsible: () => leader === id, memory: { disk, path: `/data/${id}` } });
    const writers = [0, 1, 2].map(start);
    await cluster.write(60);
    leader = 1;
    await cluster.write(1);
    expect(writers[1]?.status.missingMs).toBeLessThan(20 * second);
    await cluster.write(20);
    const down = () => Promise.reject(new Error('down'));
    Object.assign(target, { put: down, get: down, has: down, list: down });
    const downMs = clock.monotonicMs();
    for (let change = 0; change < 5; change++) {
      await cluster.write(30);
      leader = (leader + 1) % 3;
      if (what === 'restarts') writers.splice(leader, 1, start(leader))[0]?.stop();
      await cluster.write(2);
      const excessMs = (writers[leader]?.status.missingMs ?? 0) - (clock.monotonicMs() - downMs);
      expect(excessMs).toBeGreaterThanOrEqual(0);
      expect(excessMs).toBeLessThan(20 * second);
    }
  });
});

it('a restore says which alarms it brings back, and whether roles changed later at the newest revision', async () => {
  const cluster = await LoggedCluster.create();
  cluster.store.backend.put('alarm', Uint8Array.of(0x08, 0x01, 0x10, 0x01), new Uint8Array(0));
  cluster.start();
  await cluster.write(3);
  await cluster.clock.advance(10 * second);
  const { point } = await cluster.restore();
  cluster.appliedIndex++;
  await cluster.clock.advance(10 * second);
  expect(await cluster.restore({ point })).toMatchObject({ alarms: [1], hasLaterState: false });
  cluster.setRole('later');
  await cluster.clock.advance(10 * second);
  expect(await cluster.restore({ point })).toMatchObject({ hasLaterState: true });
  expect(await cluster.restore()).toMatchObject({ hasLaterState: false });
});

it('a time after the first base backup is offered its state, although its writer stopped before the next segment', async () => {
  const cluster = await LoggedCluster.create();
  const { target, clock } = cluster;
  target.onPut = (name) => (name.includes('/segments/') ? 3000 : 0);
  const writer = cluster.start();
  await clock.advance(2 * second);
  cluster.put('in the base backup', '');
  await clock.advance(3 * second);
  writer.stop();
  const { content } = cluster;
  await clock.advance(20 * second);
  const atMs = clock.wallMs();
  await clock.advance(20 * second);
  cluster.put('later', '');
  cluster.start();
  await clock.advance(20 * second);
  const [before = '', after = ''] = offeredIn(await cluster.restore({ atMs }).catch((error) => error));
  expect(await cluster.restore({ point: before })).toMatchObject({ content });
  expect(await cluster.restore({ point: after })).toMatchObject({ revision: 3 });
});
