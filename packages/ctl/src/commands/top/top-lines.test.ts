import { services } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { topLines } from './top-lines.ts';

function sample(user: string, key: Uint8Array, clientCount = 1) {
  const traffic = { requests: 30, receivedBytes: 600, sentBytes: 500 * 1024 ** 2, timeUs: 4e6 };
  const load = { ...traffic, watches: 1, lagRevisions: 2000, operation: 'list', key };
  const caller = { user, commonName: 'kube-apiserver-etcd-client', address: '10.0.0.1' };
  const client = { caller, load, connectionCount: 1, connections: [{ address: '10.0.0.1:4711', load, count: 1 }] };
  const member = services['quoratepb.Activity'].Status.response.create({
    name: 'm1',
    windowMs: 10_000,
    total: load,
    clients: Array.from({ length: clientCount }, () => client),
    lagging: [{ caller, key, revisions: 2000, unsentBytes: 0 }],
  });
  return { members: [member], failures: [] };
}

it('shows rates, and names as text', () => {
  const lines = topLines(sample('a\x1b[2J\nb', Uint8Array.of(0xff, 0x9b, 0x2f)));
  expect(lines[0]?.text).toBe('m1: 40% time, 3.0 req/s, 60 B/s in, 50.0 MiB/s out, 1 watch');
  expect(lines[4]?.style).toBe('alert');
  expect(lines[4]?.text.split(/ {2,}/)).toEqual([
    ...['a\\x1b[2J\\x0ab', 'kube-apiserver-etcd-client', '10.0.0.1:4711'],
    ...['40%', '3.0', '60 B', '50.0 MiB', '1', '2,000', 'list \\xff\\x9b/'],
  ]);
});

it('fits any screen, and keeps what matters on a usual one', () => {
  const crowd = sample('', Buffer.from('/registry/pods/'), 50);
  for (const [columns, rows] of [
    [80, 24],
    [20, 5],
    [1, 1],
    [200, 45],
  ] as const) {
    const lines = topLines(crowd, { columns, rows });
    expect(lines).toHaveLength(rows);
    expect(Math.max(...lines.map(({ text }) => text.length))).toBeLessThanOrEqual(columns);
  }
  const screen = topLines(crowd, { columns: 80, rows: 24 }).map(({ text }) => text);
  expect(screen[3]).toMatch(/^kube-apiserver.* 10\.0\.0\.1:4711 +40% .* list \/registry\/pods\/$/);
  expect(screen.at(-1)).toMatch(/2,000 .*\/registry\/pods\/$/);
});

it('shows the latest ten slow requests of all members', () => {
  const { members } = sample('', Buffer.from('a'));
  const slowAt = (atMs: number) =>
    ({ atMs, durationMs: 500, sentBytes: 0, operation: 'get', key: Buffer.from(`slow${atMs}`) }) as never;
  const busy = [0, 1].flatMap((first) =>
    members.map((each) => ({ ...each, slowRequests: Array.from({ length: 20 }, (_, at) => slowAt(first + 2 * at)) })),
  );
  const shown = topLines({ members: busy, failures: [] }).flatMap(({ text }) => /slow(\d+)/.exec(text)?.[1] ?? []);
  expect(shown.map(Number)).toEqual([39, 38, 37, 36, 35, 34, 33, 32, 31, 30]);
});
