import { once } from 'node:events';
import { createServer, type RequestListener, STATUS_CODES } from 'node:http';
import type { AddressInfo } from 'node:net';
import { NodeClock } from '@quorate/node-ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { LeaseInternalRequest } from '@quorate/protocol';
import { Turns } from '@quorate/scheduler';
import { expect, it, onTestFinished } from 'vitest';
import { PeerClient } from '../client/peer-client.ts';
import type { PeerError } from '../peer-error.ts';
import { append, heartbeat, snapshotMessage } from '../testdata/messages.ts';
import { TestPeer, testClusterId, until } from '../testdata/test-peer.ts';
import { refusalIn } from './member-response.ts';
import { PeerHttp } from './peer-request.ts';

const msMax = 20_000;
const statuses = [...Object.keys(STATUS_CODES).map(Number), 499, 520].filter((status) => status >= 200);

/** Pages of proxies. The last is Traefik's, and etcd's for a route that it lacks. */
const pages = ['', '{}', 'RBAC: access denied', '404 page not found\n'];

/** Statuses from which something is concluded if a member gives them. They are tried with every page. */
const telling = [200, 204, 403, 404, 409, 410, 412];
const responses = statuses.flatMap((status) =>
  (telling.includes(status) ? pages : pages.slice(2, 3)).map((page) => ({ status, page })),
);

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

type Question = (urls: readonly string[]) => Promise<unknown>;

/** A question for each method. A new method does not compile without one. */
function questions(): Record<keyof PeerClient, Question> {
  const http = new PeerHttp({ clock: new NodeClock() });
  onTestFinished(() => http.close());
  const client = new PeerClient(http);
  const identity = {
    memberId: 2n,
    clusterId: testClusterId,
    serverVersion: '3.7.1',
    minClusterVersion: '3.0.0',
    peerUrls: [],
  };
  return {
    members: (urls) => client.members(urls, msMax),
    serverVersion: (urls) => client.serverVersion(urls, msMax),
    gateway: (urls) => client.gateway(urls, msMax),
    stamps: (urls) => client.stamps(urls, msMax),
    backupTarget: (urls) => client.backupTarget(urls, 'probe', msMax),
    renewLease: (urls) => client.renewLease(urls, 7n, msMax),
    renewLeases: (urls) => client.renewLeases(urls, [7n], msMax),
    leaseTimes: (urls) => client.leaseTimes(urls, [7n], msMax),
    leaseTimeToLive: (urls) =>
      client.leaseTimeToLive(urls, LeaseInternalRequest.create({}), new Turns(new NodeClock()), msMax),
    promote: (urls) => client.promote(urls, 5n, msMax),
    catchUp: (urls) => client.catchUp(urls, msMax),
    replace: (urls) => client.replace(urls, '{}', msMax),
    hashKv: (urls) => client.hashKv(urls, testClusterId, 1, msMax),
    hashRange: (urls) => client.hashRange(urls, testClusterId, {} as never, msMax),
    confirms: async (urls) => (await client.confirms(urls, 'ticket', msMax)) || Promise.reject(new Error('no')),
    database: (urls) => client.database({ urls, identity, indexMin: 0, signal: new AbortController().signal }).next(),
  };
}

it('nothing is concluded from any status of a proxy, on any route', async () => {
  let given = { status: 0, page: '' };
  const url = await serve((_request, response) => response.writeHead(given.status).end(given.page));
  const concluded: string[] = [];
  const all = Object.entries(questions());
  for (given of responses) {
    for (const [name, ask] of all) {
      const isRefused = await ask([url]).then(
        () => false,
        (error: PeerError) => error.status === undefined,
      );
      if (!isRefused) concluded.push(`${name}: ${given.status} ${given.page}`);
    }
  }
  expect(concluded).toEqual([]);
});

it("after a proxy's response, the member's next URL is asked", async () => {
  await using peer = await TestPeer.start(1n);
  const urls = [await serve((_request, response) => response.writeHead(502).end()), peer.url];
  const { renewLease, database } = questions();
  expect(await renewLease(urls)).toBe(60);
  expect(await database(urls)).toMatchObject({ done: false });
});

it.each([
  ['etcd', {}, 404],
  ['Quorate', { 'x-quorate-digests': '1' }, undefined],
])('a 404 without a cluster means a missing route only at etcd: %s', async (_, headers, status) => {
  const url = await serve(({ url }, response) => {
    if (url === '/members') response.writeHead(200, { 'x-etcd-cluster-id': '1', ...headers }).end('[]');
    else response.writeHead(404).end('404 page not found\n');
  });
  const { gateway, replace, database, promote } = questions();
  for (const ask of [gateway, replace, database]) await expect(ask([url])).rejects.toMatchObject({ status });
  await expect(promote([url])).rejects.toMatchObject({ status: undefined });
});

it('no status of a proxy delivers a message or a snapshot, opens a stream, or removes the member', async () => {
  let given = { status: 0, page: '' };
  const url = await serve((request, response) => {
    request.resume().on('end', () => response.writeHead(given.status).end(given.page));
  });
  const clock = new VirtualClock();
  await using member = await TestPeer.start(1n, { clock });
  const { transport, handler, logger } = member;
  for (given of [...responses, { status: 403, page: 'removed member' }, { status: 410, page: 'removed member' }]) {
    if (!transport.hasPeer(2n)) transport.addPeer(2n, [url]);
    const [failures, snapshots] = [handler.unreachable.length, handler.snapshots.length];
    await clock.advance(100);
    transport.send([heartbeat(1n, 2n)]);
    transport.sendSnapshot(snapshotMessage(1n, 2n), { sizeBytes: 0, chunks: (async function* () {})(), close() {} });
    await until(() => handler.unreachable.length > failures && handler.snapshots.length > snapshots, `${given.status}`);
  }
  expect(handler.removedBy).toEqual([]);
  expect(handler.snapshots.filter(({ delivered }) => delivered)).toEqual([]);
  expect(logger.lines.filter(({ message }) => message.startsWith('established'))).toEqual([]);
});

it('only a member of this cluster can say that this one was removed', () => {
  const codeOf = (status: number, text: string, cluster = 'a') =>
    refusalIn(2n, 0xan, { status, headers: { 'x-etcd-cluster-id': cluster }, body: Buffer.from(text) }).code;
  expect(codeOf(403, '{"message":"cannot process message from removed member"}')).toBe('removed');
  expect(codeOf(410, 'removed member\n')).toBe('removed');
  expect(codeOf(410, 'removed member\n', 'b')).toBe('status');
  expect(codeOf(403, '{"message":"cannot process message to mismatch member"}')).toBe('status');
});

it('a large message gets the time that a slow link needs, but not for ever', async () => {
  const clock = new VirtualClock();
  let isPosted = false;
  const url = await serve(({ method }) => {
    isPosted ||= method === 'POST';
  });
  await using member = await TestPeer.start(1n, { clock });
  member.transport.addPeer(2n, [url]);
  member.transport.send([append(1n, 2n, 1, 1_500_000)]);
  await until(() => isPosted, 'the message');
  await clock.advance(40_000);
  await questions().members([member.url]);
  expect(member.handler.unreachable).toEqual([]);
  await clock.advance(20_000);
  await until(() => member.handler.unreachable.length > 0, 'the failure');
});
