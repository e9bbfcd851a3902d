import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { NodeClock } from '@quorate/node-ports';
import {
  LeaseInternalRequest,
  LeaseInternalResponse,
  LeaseTimeToLiveRequest,
  LeaseTimeToLiveResponse,
} from '@quorate/protocol';
import { Turns } from '@quorate/scheduler';
import { describe, expect, it } from 'vitest';
import { PeerHttp } from '../http/peer-request.ts';
import { TestPeer, testClusterId } from '../testdata/test-peer.ts';
import { PeerClient } from './peer-client.ts';

/** A client, and a server that answers every request with the same text. */
async function saying(
  text: string | Uint8Array,
  status = 200,
  headers: Record<string, string> = {},
): Promise<{ client: PeerClient; url: string } & AsyncDisposable> {
  const server = createServer((_request, response) => response.writeHead(status, headers).end(text));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const http = new PeerHttp({ clock: new NodeClock() });
  return {
    client: new PeerClient(http),
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async [Symbol.asyncDispose]() {
      http.close();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

describe('a client of other members', () => {
  it.for([
    [404, '404 page not found'],
    [200, ''],
    [200, 'nine bytes'],
  ] as const)('takes no lease of a batch for lost after the response %i "%s"', async ([status, text]) => {
    await using other = await saying(text, status, { 'x-etcd-cluster-id': '1' });
    await expect(other.client.renewLeases([other.url], [7n], 2000)).rejects.toThrow();
    await expect(other.client.leaseTimes([other.url], [7n], 2000)).rejects.toThrow();
  });

  it('reaches a member whose stored URL has an IPv4 address in brackets', async () => {
    await using other = await saying('{"etcdserver":"3.5.0"}', 200);
    const url = `http://[127.0.0.1]:${new URL(other.url).port}`;
    expect(await other.client.serverVersion([url], 2000)).toBe('3.5.0');
  });

  it('asks for members, versions, leases and hashes', async () => {
    await using peer = await TestPeer.start(1n);
    const http = new PeerHttp({ clock: new NodeClock() });
    const client = new PeerClient(http);
    const urls = ['http://127.0.0.1:1', peer.url];
    expect(await client.members(urls, 2000)).toEqual({ clusterId: testClusterId, members: '[{"id":1}]' });
    expect(await client.serverVersion(urls, 2000)).toBe('3.7.1');
    expect(await client.renewLease(urls, 7n, 2000)).toBe(60);
    expect(await client.renewLease(urls, 8n, 2000)).toBeUndefined();
    expect(await client.renewLeases(urls, [8n, -7n, 7n], 2000)).toEqual(['not-found', 'undecided', 60]);
    expect(await client.leaseTimes(urls, [8n, -1n, 7n], 2000, { memberId: 2n, term: 9e9 })).toEqual([
      'not-found',
      { grantedTtl: 9e9, remainingTtl: -1 },
      { grantedTtl: 9e9, remainingTtl: 7 },
    ]);
    const request = LeaseInternalRequest.create({ leaseTimeToLiveRequest: LeaseTimeToLiveRequest.create({ id: 7n }) });
    expect(await client.leaseTimeToLive(urls, request, new Turns(new NodeClock()), 2000)).toBeDefined();
    expect(await client.promote(urls, 5n, 2000)).toBe('[{"id":5}]');
    expect(await client.hashKv(urls, testClusterId, 12, 2000)).toMatchObject({
      hash: 42,
      compactRevision: 3,
      hashRevision: 12,
    });
    await expect(client.hashKv(urls, testClusterId, 101, 2000)).rejects.toThrow('future revision');
    await expect(client.hashKv(urls, 5n, 12, 2000)).rejects.toMatchObject({
      status: 412,
      message: 'cluster ID mismatch',
    });
    // All requests used the same connection, one after another.
    expect(peer.accepted).toBe(1);
    http.close();
  });

  it('learns that a database is a copy, and downloads one, which its member logs', async () => {
    await using peer = await TestPeer.start(1n);
    const http = new PeerHttp({ clock: new NodeClock() });
    const client = new PeerClient(http);
    const urls = [peer.url];
    expect((await client.hashKv(urls, testClusterId, 12, 20_000)).isCopy).toBeUndefined();
    expect((await client.hashKv(urls, testClusterId, 99, 20_000)).isCopy).toBe(true);
    const download = {
      urls,
      identity: { ...peer.transport.identity, memberId: 2n },
      signal: new AbortController().signal,
    };
    await expect(client.database({ ...download, indexMin: 101 }).next()).rejects.toMatchObject({ status: 403 });
    for await (const chunk of client.database({ ...download, indexMin: 0 })) expect(`${chunk}`).toBe('db');
    const transfers = peer.logger.lines.filter(({ message }) => message.startsWith('sending the database'));
    expect(transfers.map(({ fields }) => fields)).toEqual([
      { 'remote-peer-id': '2', 'remote-addr': '127.0.0.1', bytes: 2 },
    ]);
    http.close();
  });

  it.each(['no JSON', '[]x', 'null', '{"etcdserver":5}'])('takes %j for no version', async (text) => {
    await using server = await saying(text);
    await expect(server.client.serverVersion([server.url], 2000)).rejects.toMatchObject({ code: 'bad-answer' });
  });

  it('rejects an endless response and one without a cluster id', async () => {
    await using endless = await saying('x'.repeat(2 * 1024 * 1024));
    await expect(endless.client.serverVersion([endless.url], 2000)).rejects.toMatchObject({ code: 'bad-answer' });
    await using nameless = await saying('[]');
    await expect(nameless.client.members([nameless.url], 2000)).rejects.toMatchObject({ code: 'unreachable' });
  });

  it('accepts the many keys of a lease', async () => {
    const keys = Array.from({ length: 20_000 }, () => new Uint8Array(100));
    const leaseTimeToLiveResponse = LeaseTimeToLiveResponse.create({ id: 7n, ttl: 60, keys });
    await using leader = await saying(
      LeaseInternalResponse.encode(LeaseInternalResponse.create({ leaseTimeToLiveResponse })),
      200,
      { 'content-type': 'application/protobuf' },
    );
    const response = await leader.client.leaseTimeToLive(
      [leader.url],
      LeaseInternalRequest.create({}),
      new Turns(new NodeClock()),
      2000,
    );
    expect(response?.leaseTimeToLiveResponse?.keys).toHaveLength(keys.length);
  });

  it('times out on a member that does not respond, and names it', async () => {
    const server = createServer(() => {});
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const http = new PeerHttp({ clock: new NodeClock() });
    await expect(new PeerClient(http).serverVersion([url], 50)).rejects.toMatchObject({
      code: 'timeout',
      message: `no answer from ${url} within 50 ms`,
    });
    await expect(new PeerClient(http).serverVersion(['http://127.0.0.1:1'], 2000)).rejects.toMatchObject({
      code: 'unreachable',
    });
    await expect(new PeerClient(http).serverVersion([], 2000)).rejects.toMatchObject({ code: 'unreachable' });
    http.close();
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  });
});
