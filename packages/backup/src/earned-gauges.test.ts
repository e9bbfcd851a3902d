import { describe, expect, it } from 'vitest';
import { readCatalogs } from './catalog/catalog.ts';
import { reachableSpans } from './catalog/spans.ts';
import { LoggedCluster, offeredIn } from './testdata/logged-cluster.ts';

const second = 1000;
const minute = 60 * second;
const hour = 60 * minute;

/** The content of the recovery point before a time that is refused. */
async function offeredBefore(cluster: LoggedCluster, atMs: number) {
  const refusal = await cluster.restore({ atMs }).catch((error) => error);
  expect(refusal.code).toBe('uncertain');
  return (await cluster.restore({ point: offeredIn(refusal)[0] ?? '' })).content;
}

describe('a wall clock', () => {
  it('that is set back delays nothing, and a time that it shows twice is refused with the choices', async () => {
    const cluster = await LoggedCluster.create();
    const { clock } = cluster;
    const writer = cluster.start();
    await cluster.write(30);
    const [atMs, { content }] = [clock.wallMs(), cluster];
    await cluster.write(30);
    clock.jumpWall(-hour);
    await cluster.write(30);
    const [earlierMs, later] = [clock.wallMs(), cluster.content];
    await cluster.write(30);
    expect(writer.status.missingMs).toBeLessThan(10 * second);
    expect((await cluster.restore()).revision).toBeGreaterThan(cluster.store.revision - 10);
    expect((await cluster.restore({ atMs })).content).toEqual(content);
    expect((await cluster.restore({ atMs: earlierMs })).content).toEqual(later);
    const spans = (await readCatalogs(cluster.target)).flatMap(reachableSpans);
    for (const ms of [atMs, earlierMs]) expect(spans.some(({ fromMs, toMs }) => fromMs <= ms && ms <= toMs)).toBe(true);
    await clock.advance(hour);
    await expect(cluster.restore({ atMs })).rejects.toMatchObject({ code: 'ambiguous' });
  });

  it.each(['a running writer', 'a starting writer'])(
    'that jumps ahead under %s offers no state for the times it skips',
    async (who) => {
      const cluster = await LoggedCluster.create();
      const { clock } = cluster;
      const writer = cluster.start();
      await cluster.write(20);
      clock.jumpWall(365 * 24 * hour);
      if (who === 'a starting writer') [writer.stop(), cluster.restart(), cluster.start()];
      await cluster.write(16);
      clock.jumpWall(-365 * 24 * hour);
      await cluster.write(60);
      const atMs = clock.wallMs() + minute;
      await expect(cluster.restore({ atMs })).rejects.toMatchObject({ code: 'unreachable' });
      const spans = (await readCatalogs(cluster.target)).flatMap(reachableSpans);
      expect(spans.filter(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs)).toEqual([]);
    },
  );

  it.each([10 * second, 9 * hour])('that runs on for %i ms of a suspension offers the state before it', async (ms) => {
    const cluster = await LoggedCluster.create();
    const { clock } = cluster;
    cluster.start();
    await cluster.write(20);
    await clock.advance(second);
    const [content, atMs] = [cluster.content, clock.wallMs() + ms / 2];
    clock.jumpWall(ms);
    await cluster.write(20);
    expect(await offeredBefore(cluster, atMs)).toEqual(content);
    await clock.advance(hour);
    expect(await offeredBefore(cluster, atMs)).toEqual(content);
  });

  it('that was behind for a while does not give later writes for the times that its correction skips', async () => {
    const cluster = await LoggedCluster.create();
    const { clock } = cluster;
    cluster.start();
    await cluster.write(20);
    clock.jumpWall(-hour);
    await cluster.write(10);
    const atMs = clock.wallMs() + hour;
    await cluster.write(10);
    clock.jumpWall(hour);
    await cluster.write(20);
    await expect(cluster.restore({ atMs })).rejects.toMatchObject({ code: 'unreachable' });
  });

  it.each([1, 10])('that is behind at a restart, and corrected after %i writes, spoils no time', async (writes) => {
    const cluster = await LoggedCluster.create();
    const { clock } = cluster;
    const writer = cluster.start();
    await cluster.write(10);
    const [atMs, { content }] = [clock.wallMs(), cluster];
    await cluster.write(10);
    writer.stop();
    const downMs = clock.wallMs() + minute;
    await clock.advance(2 * minute);
    clock.jumpWall(-hour);
    cluster.restart();
    cluster.start();
    await cluster.write(writes);
    clock.jumpWall(hour);
    await cluster.write(10);
    expect((await cluster.restore({ atMs })).content).toEqual(content);
    await expect(cluster.restore({ atMs: downMs })).rejects.toMatchObject({ code: 'unreachable' });
  });

  it('that is set back by a year still offers the state before an earlier time at which no writer ran', async () => {
    const cluster = await LoggedCluster.create();
    const { clock } = cluster;
    const writer = cluster.start();
    await cluster.write(5);
    await clock.advance(10 * second);
    writer.stop();
    const [content, atMs] = [cluster.content, clock.wallMs() + minute];
    await clock.advance(2 * minute);
    cluster.restart();
    cluster.start();
    await cluster.write(10);
    clock.jumpWall(-365 * 24 * hour);
    await cluster.write(10);
    expect(await offeredBefore(cluster, atMs)).toEqual(content);
  });

  it('that is a year ahead for a while expires nothing, and stops no base backup', async () => {
    const cluster = await LoggedCluster.create();
    const { clock, target } = cluster;
    cluster.start({ copyEveryMs: minute, keepMs: hour });
    await cluster.write(150);
    const bases = target.named('/bases/');
    clock.jumpWall(365 * 24 * hour);
    await cluster.write(70);
    clock.jumpWall(-365 * 24 * hour);
    expect(target.named('/bases/')).toEqual(expect.arrayContaining(bases));
    const count = target.named('/bases/').length;
    await cluster.write(70);
    const [atMs, { content }] = [clock.wallMs(), cluster];
    await cluster.write(70);
    expect(target.named('/bases/').length).toBeGreaterThanOrEqual(count + 2);
    expect(await cluster.restore({ atMs })).toMatchObject({ content });
  });
});

it('changes that no base backup leads to count as missing, and get one', async () => {
  const cluster = await LoggedCluster.create({ processBytes: 100_000 });
  const { clock, target } = cluster;
  target.onPut = (name) => (name.includes('/bases/') ? 2 * minute : 20 * second);
  const writer = cluster.start();
  await clock.advance(30 * second);
  await cluster.write(40, 1000);
  cluster.compact();
  await clock.advance(90 * second);
  expect(target.named('/bases/')).toHaveLength(1);
  expect(writer.status.missingMs).toBeGreaterThan(100 * second);
  await expect(cluster.restore()).rejects.toThrow(/newest known write \(revision 41\) cannot be restored.*--point/);
  await clock.advance(4 * minute);
  expect(writer.status).toMatchObject({ missingMs: 0, savedRevision: 41, restarts: 1 });
  expect((await cluster.restore()).content).toEqual(cluster.content);
});

it('a role is stored as soon as a key, and is missing until then', async () => {
  const cluster = await LoggedCluster.create();
  const writer = cluster.start();
  await cluster.clock.advance(5 * second);
  cluster.setRole('reader');
  await cluster.clock.advance(4 * second);
  expect(writer.status.missingMs).toBeGreaterThan(0);
  await cluster.clock.advance(4 * second);
  expect(writer.status.missingMs).toBe(0);
  expect((await cluster.restore()).content).toEqual(['authRoles/reader']);
});

it('a follower reports that the leader does not back up, until it does', async () => {
  const cluster = await LoggedCluster.create();
  const follower = cluster.start({ isResponsible: () => false });
  const leader = cluster.start();
  await cluster.write(300);
  expect(follower.status.missingMs).toBe(0);
  leader.stop();
  await cluster.write(300);
  expect(follower.status.missingMs).toBeGreaterThan(2 * minute);
  cluster.start();
  await cluster.write(60);
  expect(follower.status.missingMs).toBe(0);
});

it('a follower does not take the backups of a clone for those of its leader', async () => {
  const cluster = await LoggedCluster.create();
  const clone = await LoggedCluster.create({ beside: cluster });
  const follower = cluster.start({ isResponsible: () => false });
  clone.start();
  for (let count = 0; count < 300; count++) {
    clone.put('counter', 'of the clone');
    await cluster.write(1);
  }
  expect(follower.status.missingMs).toBeGreaterThan(4 * minute);
});

it('a restart does not make changes younger that cannot be stored', async () => {
  const cluster = await LoggedCluster.create();
  const writer = cluster.start();
  await cluster.write(10);
  cluster.target.onPut = () => new Error('full');
  await cluster.write(100);
  writer.stop();
  cluster.restart();
  const next = cluster.start();
  await cluster.clock.advance(3 * second);
  expect(next.status.missingMs).toBeGreaterThan(100 * second);
});

it('the time in which a leader had a clock that was behind does not give its later writes', async () => {
  const cluster = await LoggedCluster.create();
  const { clock } = cluster;
  const behind = {
    wallMs: () => clock.wallMs() - hour,
    monotonicMs: () => clock.monotonicMs(),
    setTimer: clock.setTimer.bind(clock),
    nextTurn: clock.nextTurn.bind(clock),
  };
  let leader = 0;
  // Both follow one source here, so neither may drop what the other needs.
  cluster.source.release = () => {};
  cluster.start({ isResponsible: () => leader === 0 });
  cluster.start({ isResponsible: () => leader === 1, clock: behind });
  await cluster.write(20);
  leader = 1;
  await cluster.write(12);
  const atMs = clock.wallMs();
  await cluster.write(5);
  await clock.advance(12 * second);
  leader = 0;
  await cluster.write(14);
  await expect(cluster.restore({ atMs })).rejects.toMatchObject({ code: 'unreachable' });
});

describe('a clean stop', () => {
  it.each([0, 20])('stores the last write, after %i s of work', async (seconds) => {
    const cluster = await LoggedCluster.create();
    const writer = cluster.start();
    await cluster.write(seconds);
    cluster.put('last', 'write');
    const flushed = writer.flush(5 * second);
    await cluster.clock.advance(100);
    expect(await flushed).toBe(true);
    expect((await cluster.restore()).content).toEqual(cluster.content);
  });

  it('knows the time of the last write, however slow the target is', async () => {
    const cluster = await LoggedCluster.create();
    const { clock, target } = cluster;
    const writer = cluster.start();
    await cluster.write(5);
    target.onPut = () => 20 * second;
    await cluster.write(10);
    cluster.put('last', '');
    const atMs = clock.wallMs() + 2 * second;
    const flushing = writer.flush(minute);
    await clock.advance(minute);
    expect(await flushing).toBe(true);
    expect(await cluster.restore({ atMs })).toMatchObject({ content: cluster.content });
  });

  it('does not wait for a target that hangs', async () => {
    const cluster = await LoggedCluster.create();
    const writer = cluster.start();
    await cluster.write(10);
    cluster.target.onPut = () => hour;
    const flushed = writer.flush(5 * second);
    await cluster.clock.advance(5 * second);
    expect(await flushed).toBe(false);
  });
});

describe('verification', () => {
  async function verified(change: (cluster: LoggedCluster, stop: () => void) => unknown) {
    const cluster = await LoggedCluster.create();
    const writer = cluster.start();
    await cluster.write(20);
    cluster.setRole('reader');
    await cluster.clock.advance(10 * second);
    await change(cluster, () => writer.stop());
    const verifier = cluster.startVerifier();
    await cluster.clock.runUntil(() => verifier.status.failures > 0 || verifier.status.verifiedMs !== undefined, hour);
    return { cluster, verifier, problem: verifier.status.problem };
  }

  it('passes if all is well', async () => {
    expect((await verified(() => {})).problem).toBeUndefined();
  });

  it('fails if the backups lag', async () => {
    const { problem } = await verified((cluster, stop) => [stop(), cluster.put('unsaved', '')]);
    expect(problem).toContain('the backups are behind');
  });

  it('fails for a role that the backups lack, and passes after the base backup that it asks for', async () => {
    const { cluster, verifier, problem } = await verified(({ store }) => {
      store.backend.bucket('authRoles').put(Buffer.from('unnoticed'), Buffer.of(1));
      store.backend.put('meta', Buffer.from('something to commit'), Buffer.of(1));
    });
    expect(problem).toBe('the backup has other roles than the cluster');
    await cluster.write(200);
    expect(verifier.status.problem).toBeUndefined();
    expect((await cluster.restore()).content).toContain('authRoles/unnoticed');
  });

  it('finds a changed byte, so that the listing no longer promises it and a base backup follows', async () => {
    const { cluster, verifier, problem } = await verified(({ target }) => target.flip(target.named('/segments/')[2]));
    expect(problem).toContain('is damaged');
    await cluster.write(200);
    expect(verifier.status.problem).toBeUndefined();
    expect((await readCatalogs(cluster.target)).flatMap(reachableSpans)).toHaveLength(2);
  });
});
