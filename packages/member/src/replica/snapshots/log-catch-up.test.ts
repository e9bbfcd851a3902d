import { pause, silentLogger } from '@quorate/ports';
import { MessageType, RaftMessage } from '@quorate/protocol';
import { Sharing } from '@quorate/scheduler';
import { expect, it, vi } from 'vitest';
import { TestCluster, type TestMember } from '../../testdata/test-cluster.ts';
import { LogCatchUp } from './log-catch-up.ts';

const value = 'v'.repeat(10_000);

/** A cluster with a database of several WAL segments, whose log in memory is short. */
async function filled() {
  const lines: string[] = [];
  const logger = { ...silentLogger, info: (message: string) => lines.push(message) };
  const cluster = await TestCluster.started(3, { snapshotEntries: 10, catchUpEntries: 5, logger });
  for (let key = 0; key < 150; key++) await cluster.leader.put(`old-${key}`, value);
  const write = async (count: number, text: string) => {
    for (let key = 0; key < count; key++) await cluster.leader.put(`new-${key}`, text);
  };
  const wayOf = async (member: TestMember, count: number, text: string, withinMs = 10_000) => {
    await member.start();
    await cluster.clock.advance(withinMs);
    for (let key = 0; key < count; key++) expect(member.peek(`new-${key}`)).toBe(text);
    expect(member.member.state.store.revision).toBe(cluster.leader.member.state.store.revision);
    return lines.includes('applied snapshot')
      ? 'database'
      : lines.some((line) => line.startsWith('sending entries')) && 'log';
  };
  return { cluster, write, wayOf, lines };
}

it('a member that has missed less than the database gets the entries from the log on disk', async () => {
  const { cluster, write, wayOf } = await filled();
  const [absent] = cluster.followers as [TestMember];
  absent.crash();
  await write(70, value);
  expect(await wayOf(absent, 70, value)).toBe('log');
});

it('so does a former leader, whose last entries were overwritten', async () => {
  const { cluster, write, wayOf } = await filled();
  const { leader } = cluster;
  await write(20, 'before');
  cluster.network.isolate(leader.id);
  await leader.put('new-0', 'never committed').catch(() => {});
  leader.crash('all');
  cluster.network.heal();
  await cluster.clock.advance(5000);
  await write(40, 'after');
  expect(await wayOf(leader, 40, 'after')).toBe('log');
});

it('it does not wait for a timeout if the leader has changed meanwhile', async () => {
  const { cluster, write, wayOf } = await filled();
  const [absent, successor] = cluster.followers as [TestMember, TestMember];
  await cluster.clock.advance(1000);
  absent.crash();
  await write(70, value);
  await cluster.finish(cluster.leader.member.moveLeader(successor.id));
  expect(cluster.leader).toBe(successor);
  expect(await wayOf(absent, 70, value, 1000)).toBe('log');
});

it.each([
  [4000, 'log'],
  [15_000, 'log'],
  [60_000, 'log'],
  [200_000, 'database'],
])('one whose log stalls for %i ms during the catch-up gets the %s', async (stallMs, way) => {
  const { cluster, write, wayOf, lines } = await filled();
  const [absent] = cluster.followers as [TestMember];
  absent.crash();
  await write(70, value);
  let stall: Promise<void> | undefined;
  absent.disk.hangs = ({ path }) => {
    if (!path.endsWith('.wal') || !lines.some((line) => line.startsWith('sending entries'))) return undefined;
    stall ??= pause(cluster.clock, stallMs);
    return stall;
  };
  expect(await wayOf(absent, 70, value, stallMs + 10_000)).toBe(way);
});

/** Sends a member's appends through a link of 400 kbit/s with a large buffer, but for those that are lost. */
function slowDown({ network, clock }: TestCluster, { id }: TestMember, isLost = (_bytes: number) => false) {
  const link = { bytes: 0, busyUntilMs: 0 };
  network.intercept = (message) => {
    if (message.to !== id || message.type !== MessageType.MsgApp) return false;
    const { length } = RaftMessage.encode(message);
    if (isLost(length)) return true;
    link.bytes += length;
    link.busyUntilMs = Math.max(link.busyUntilMs, clock.monotonicMs()) + length / 50;
    clock.setTimer(link.busyUntilMs - clock.monotonicMs(), () => network.release(message));
    return true;
  };
  return link;
}

it.each([
  ['loses nothing', 0],
  ['loses the first append', 1],
])('over a slow link that %s, the entries are sent once, and as fast as it allows', async (_, losses) => {
  const { cluster, write, wayOf } = await filled();
  const [absent] = cluster.followers as [TestMember];
  absent.crash();
  await write(70, value);
  let left = losses;
  const link = slowDown(cluster, absent, (bytes) => bytes > 100_000 && left-- > 0);
  // The entries alone take 14 s.
  expect(await wayOf(absent, 70, value, 25_000)).toBe('log');
  expect(link.bytes).toBeLessThan(1.5 * 70 * value.length);
});

it('one whose entries are gone from the disk gets the database', async () => {
  const { cluster, write, wayOf } = await filled();
  const [absent] = cluster.followers as [TestMember];
  absent.crash();
  await write(200, value);
  expect(await wayOf(absent, 200, value)).toBe('database');
});

/** A member that will need the database, whose transfer waits, from a leader with too little memory for its log. */
async function needingDatabase(installMs: number) {
  const lines: string[] = [];
  const cluster: TestCluster = new TestCluster(3, {
    logger: { ...silentLogger, info: (message) => lines.push(message) },
    get sharing() {
      return new Sharing({ clock: cluster.clock, processBytes: 3e6 });
    },
    failpoints: {
      hit: (name) => (name === 'raftBeforeApplySnap' ? pause(cluster.clock, installMs) : undefined),
      skips: () => false,
    },
  });
  await cluster.start();
  const { leader, network } = cluster;
  const [absent] = cluster.followers as [TestMember];
  absent.crash();
  for (let key = 0; key < 25; key++) await leader.put(`old-${key}`, value);
  const deliver = network.deliverSnapshot.bind(network);
  const transfer = Promise.withResolvers<void>();
  const databases = vi.spyOn(network, 'deliverSnapshot');
  databases.mockImplementation((...sent) => transfer.promise.then(() => deliver(...sent)));
  // These entries leave the database as it is.
  for (let entry = 0; entry < 60; entry++) await leader.delete(value);
  return { leader, clock: cluster.clock, absent, transfer, databases, lines };
}

it.each([
  ['more than the database', 60, 0],
  ['more than the usual segments hold', 170, 0],
  ['much, and the installation takes long', 60, 8000],
])('one database is enough for a leader with little memory, if meanwhile it logs %s', async (_, count, installMs) => {
  const { leader, clock, absent, transfer, databases } = await needingDatabase(installMs);
  await absent.start();
  await clock.runUntil(() => databases.mock.calls.length > 0, 10_000);
  for (let entry = 0; entry < count; entry++) await leader.delete(value);
  await leader.put('last', 'there');
  transfer.resolve();
  await clock.runUntil(() => absent.peek('last') === 'there', 30_000);
  expect(absent.peek('last')).toBe('there');
  expect(databases).toHaveBeenCalledTimes(1);
});

const largeBytes = 20 * 2 ** 30;

it.each([
  ['keeps probing during the slow installation of a large database', largeBytes, true],
  ['stops probing sooner for a small one', 2 ** 20, false],
])('a leader %s', async (_name, sizeBytes, waits) => {
  const installMs = 150_000;
  const { leader, clock, absent, transfer, databases, lines } = await needingDatabase(installMs);
  const { state } = leader.member;
  const copy = state.copy.bind(state);
  // The log is kept equally long in both cases, so only the number of probes differs.
  vi.spyOn(state, 'copy').mockImplementation(async (options) => {
    const copied = await copy(options);
    return { ...copied, database: { ...copied.database, sizeBytes: largeBytes } };
  });
  await absent.start();
  await clock.runUntil(() => databases.mock.calls.length > 0, 10_000);
  for (let entry = 0; entry < 60; entry++) await leader.delete(value);
  await leader.put('last', 'there');
  vi.spyOn(state, 'sizeBytes', 'get').mockReturnValue(sizeBytes);
  transfer.resolve();
  await clock.advance(installMs - 10_000);
  expect(lines.some((line) => line.startsWith('sending entries'))).toBe(!waits);
  await clock.advance(30_000);
  expect(absent.peek('last')).toBe('there');
  expect(databases).toHaveBeenCalledTimes(1);
});

it.for([
  ['snapshot', 'no'],
  ['replicate', 'done'],
])('a request for a small database, for a member that is in state %s by now, gives %s', async ([state, served]) => {
  const node = { status: () => ({ hardState: { term: 2 }, progress: [{ id: 4n, state, matchIndex: 76 }] }) };
  const lagging = { hasDatabase: () => false };
  const catchUp = new LogCatchUp({ node, loop: {}, lagging, state: { sizeBytes: 1 } } as never);
  expect(await catchUp.serve(RaftMessage.create({ to: 4n, term: 2 }))).toBe(served);
});
