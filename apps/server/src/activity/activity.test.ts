import type { Call, StreamCall } from '@quorate/grpc-server';
import { VirtualClock } from '@quorate/ports/simulated';
import { PutRequest, RangeRequest, TxnRequest } from '@quorate/protocol';
import type { WatchSource } from '@quorate/protocol/conventions';
import { Account, allAtOnce } from '@quorate/scheduler';
import { beforeEach, expect, it } from 'vitest';
import { MetricRegistry } from '../metrics/metric-registry.ts';
import { nameMetrics } from '../metrics/name-metrics.ts';
import { Activity, periodMs } from './activity.ts';
import { activityReport, pastReport } from './activity-report.ts';

let clock: VirtualClock;
let activity: Activity;
beforeEach(() => {
  clock = new VirtualClock();
  activity = new Activity(clock);
  activity.start();
});

const bytes = (text: string) => Buffer.from(text, 'latin1');
const text = (data: Uint8Array = bytes('')) => Buffer.from(data).toString('latin1');
const report = () => allAtOnce(activityReport(activity));

function connect(address: string, commonName?: string, user?: string) {
  const peer = { address, commonName, viaGateway: false, account: new Account() };
  const call = (method: string, as = user) => ({ peer, user: as, method: { method } }) as Call;
  return {
    account: peer.account,
    call,
    put: (key: string, as = user) =>
      activity.count(call('Put', as), PutRequest.create({ key: bytes(key) }), 1, 100, 10),
    list: (key: string, end: string, sentBytes = 1_000_000) =>
      activity.count(call('Range'), RangeRequest.create({ key: bytes(key), rangeEnd: bytes(end) }), 1, 20, sentBytes),
  };
}

it('adds up the connections of a client, and names what the busiest do', () => {
  for (const [port, kind] of ['pods', 'leases', 'events'].entries()) {
    const server = connect(`10.0.0.1:${port}`, 'api');
    for (let i = 0; i < 10; i++) server.put(`/registry/${kind}/ns-${i}/name`);
  }
  const lister = connect('10.0.0.1:99', 'api');
  lister.account.charge(5, 0);
  lister.list('/registry/pods/', '/registry/pods0');
  lister.put('/registry/leases/a/b');
  lister.list('/registry/pods/ns-4/name\0', '/registry/pods0');
  lister.account.charge(30, 0);
  connect('[::1]:5', 'other', 'ada').put('a');

  const { clients, prefixes, total } = report();
  expect(total).toMatchObject({ requests: 34, sentBytes: 2_000_320, timeUs: 35_000 });
  expect(clients).toMatchObject([
    { caller: { user: '', commonName: 'api', address: '10.0.0.1' }, connectionCount: 4, load: { requests: 33 } },
    { caller: { user: 'ada', commonName: 'other', address: '[::1]' }, connectionCount: 1 },
  ]);
  const parts = clients[0]?.connections.map(({ address, load }) => `${address} ${load?.operation} ${text(load?.key)}`);
  expect(parts?.slice(0, 2)).toEqual(['10.0.0.1:99 list /registry/pods/', '10.0.0.1:0 put /registry/pods/']);
  expect(prefixes.map(({ prefix, reads, writes }) => [text(prefix), reads, writes])).toEqual([
    ['/registry/pods/', 2, 10],
    ['/registry/leases/', 0, 11],
    ['/registry/events/', 0, 10],
    ['', 0, 1],
  ]);
  expect(text(prefixes[0]?.parts[0]?.prefix)).toMatch(/^\/registry\/pods\/ns-\d\/$/);
});

it('forgets what is older than two periods', async () => {
  const client = connect('h:1');
  for (const requests of [1, 2, 2]) {
    client.put('a/b');
    expect(report()).toMatchObject({ total: { requests }, prefixes: [{ writes: requests }] });
    await clock.advance(periodMs);
  }
  await clock.advance(periodMs);
  expect(report()).toMatchObject({ windowMs: periodMs, clients: [], prefixes: [] });
});

it('tells the users of one connection apart, and gives the login to the first', () => {
  const proxy = connect('h:1');
  activity.count(proxy.call('Authenticate'), {}, 1, 0, 0);
  for (const user of ['ada', 'joan', 'ada', 'joan', 'ada']) proxy.put('a', user);
  expect(report().clients.map(({ caller, load }) => [caller?.user, load?.requests])).toEqual([
    ['ada', 4],
    ['joan', 2],
  ]);
});

it('counts a transaction for its first write, or else for its first key', () => {
  const read = { request: { case: 'requestRange', value: RangeRequest.create({ key: bytes('read/a') }) } } as const;
  const write = { request: { case: 'requestPut', value: PutRequest.create({ key: bytes('write/a') }) } } as const;
  const nested = { request: { case: 'requestTxn', value: TxnRequest.create({ failure: [write] }) } } as const;
  const call = connect('h:1').call('Txn');
  activity.count(call, TxnRequest.create({ success: [read, nested] }), 1, 9, 0);
  activity.count(call, TxnRequest.create({ success: [read] }), 1, 0, 0);
  activity.count(call, undefined, 1, 0, 0);
  expect(report().prefixes.map(({ prefix, reads, writes }) => [text(prefix), reads, writes])).toEqual([
    ['write/', 0, 1],
    ['read/', 1, 0],
  ]);
});

it('finds a client that connects for each request among any number of clients and prefixes', () => {
  for (let i = 0; i < 10_000; i++) {
    connect(`host-${i}:1`).put(`${i}/${'long'.repeat(i % 100)}/x`);
    if (i % 4 === 0) connect(`greedy:${i}`).list('jobs/', 'jobs0', 50);
  }
  const { connections, clients: merged } = activity.current.clients;
  expect(connections.size + merged.size).toBeLessThanOrEqual(3072);
  expect([...activity.current.prefixes.entries()].length).toBeLessThanOrEqual(1024);
  const { clients, prefixes, total } = report();
  expect(total?.requests).toBe(12_500);
  expect(clients[0]).toMatchObject({ caller: { address: 'greedy' }, connectionCount: 2500, load: { requests: 2500 } });
  expect([text(prefixes[0]?.prefix), prefixes[0]?.reads]).toEqual(['jobs/', 2500]);
});

it('estimates prefixes from a sample when requests are many, and still counts clients and large responses exactly', () => {
  const client = connect('h:1');
  for (let i = 0; i < 40_000; i++) client.put(i % 4 === 0 ? 'rare/a' : 'frequent/a');
  client.list('large/', 'large0', 1e9);
  const { clients, prefixes } = report();
  expect(clients[0]?.load).toMatchObject({ requests: 40_001, receivedBytes: 4_000_020 });
  const rounded = prefixes.map(({ prefix, reads, writes }) => [text(prefix), reads, Math.round(writes / 2500) * 2500]);
  expect(rounded).toEqual([
    ['large/', 1, 0],
    ['frequent/', 0, 30_000],
    ['rare/', 0, 10_000],
  ]);
});

it('lists a lagging watch, although its client does nothing, until its stream ends', () => {
  let end = () => {};
  const onEnd = (listener: () => void) => {
    end = listener;
  };
  const call = { ...connect('h:1').call('Watch'), queuedBytes: 70, onEnd } as StreamCall;
  activity.addWatchStream(call, { lag: () => ({ watchers: 2, key: 'jobs/', revisions: 9 }) } as WatchSource);
  expect(report()).toMatchObject({
    clients: [{ load: { watches: 2, lagRevisions: 9, operation: 'watch' } }],
    lagging: [{ caller: { address: 'h:1' }, key: bytes('jobs/'), revisions: 9, unsentBytes: 70 }],
  });
  end();
  expect(report()).toMatchObject({ clients: [], lagging: [] });
});

it('keeps a slow list in sight behind the writes that it delayed, and no wait for a lock', () => {
  const slow = (method: string, request: object, path = '') => {
    const sizes = { requestBytes: 0, responseBytes: 0, response: undefined };
    activity.addSlowCall({
      call: connect('h:1').call(method),
      path,
      request,
      durationMs: 400,
      peerAddress: '',
      ...sizes,
    });
  };
  slow('Range', RangeRequest.create({ key: bytes('a/'), rangeEnd: bytes('a0') }));
  slow('Lock', {}, '/v3lockpb.Lock/Lock');
  for (let i = 0; i < 30; i++) slow('Put', PutRequest.create({ key: bytes(`a/${i}`) }));
  const shown = report().slowRequests.map(({ operation, key }) => `${operation} ${text(key)}`);
  expect(shown).toEqual(['put a/29', 'put a/28', 'put a/27', 'list a/']);
});

it('metrics have running totals for at most 20 names, as text', async () => {
  const largest = [{ name: bytes('\xff/'), keys: 1, liveBytes: 2, historyBytes: 3 }];
  const registry = new MetricRegistry([nameMetrics(activity, () => largest)]);
  for (let period = 0; period < 3; period++) {
    for (let i = 0; i < 300; i++) connect('h:1', undefined, `user-${period}-${i}`).put(`${period}-${i}/a`);
    connect('h:1', 'a\nb', '"\x1b').list('\xfe"/', '\xfe"0');
    await clock.advance(periodMs);
  }
  const lines = registry.text().split('\n');
  expect(lines.filter((line) => line.startsWith('quorate_user_requests_total'))).toHaveLength(20);
  expect(lines.filter((line) => line.startsWith('quorate_prefix_reads_total'))).toHaveLength(20);
  expect(lines).toContain(String.raw`quorate_user_requests_total{certificate="a\\x0ab",user="\"\\x1b"} 3`);
  expect(lines).toContain(String.raw`quorate_prefix_reads_total{prefix="\\xfe\"/"} 3`);
  expect(lines).toContain(String.raw`quorate_prefix_history_bytes{prefix="\\xff/"} 3`);
});

it('remembers the busiest clients of each minute for six hours', async () => {
  const busy = (address: string, key: string) => {
    for (let host = 0; host < 20; host++) connect(`10.1.0.${host}:1`).put('quiet/a');
    connect(address).list(key, `${key}0`);
  };
  const pass = (minutes: number) => clock.advance(minutes * 60_000);
  const past = (minutes: number, untilNow = false) => pastReport(activity, minutes * 60_000, untilNow);
  busy('10.0.0.1:1', 'early/');
  await pass(10);
  busy('10.0.0.2:1', 'late/');
  await pass(2);

  expect(report().clients).toEqual([]);
  const { clients = [], total, windowMs } = past(11.5);
  expect([clients.length, total?.requests, windowMs]).toEqual([5, 21, 60_000]);
  expect(clients[0]).toMatchObject({ load: { operation: 'list' }, connections: [{ address: '10.0.0.1:1' }] });
  expect(past(5).clients).toEqual([]);
  const since = past(60, true).clients?.slice(0, 2);
  expect(since?.map(({ caller }) => caller?.address)).toEqual(['10.0.0.1', '10.0.0.2']);
  await pass(355);
  expect(past(366.5).windowMs).toBeUndefined();
  expect(past(356.5).clients?.[0]?.caller?.address).toBe('10.0.0.2');
});

it('knows who holds leases after their clients have fallen silent', async () => {
  const keyCounts = new Map<bigint, number>();
  activity = new Activity(clock, (id) => keyCounts.get(id));
  activity.start();
  let id = 0n;
  const grant = (client: ReturnType<typeof connect>, keys = 0) => {
    keyCounts.set(++id, keys);
    activity.addLease(client.call('LeaseGrant'), id);
  };
  const leaker = connect('10.0.0.1:7', undefined, 'ada');
  for (let n = 0; n < 200; n++) grant(leaker, n % 2);
  for (let port = 10; port < 13; port++) grant(connect(`10.0.0.1:${port}`));
  keyCounts.delete(1n);
  await clock.advance(60_000);
  grant(leaker);

  expect(report().holders).toMatchObject([
    { caller: { user: 'ada', address: '10.0.0.1:7' }, leases: 200, emptyLeases: 100 },
    { caller: { user: '', address: '10.0.0.1' }, leases: 3, emptyLeases: 3 },
  ]);
  const chosen = (client: string, caller?: { user: string; commonName: string; address: string }) =>
    allAtOnce(activity.leases.chosenBy({ client, caller, dryRun: false }, clock.monotonicMs())).length;
  // The newest is about to get its key.
  expect(['ada', '10.0.0.1:7', '10.0.0.1', '10.0.0.', ''].map((client) => chosen(client))).toEqual([99, 99, 102, 0, 0]);
  expect(chosen('', { user: '', commonName: '', address: '10.0.0.1' })).toBe(3);
});
