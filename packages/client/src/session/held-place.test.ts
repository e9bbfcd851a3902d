import { RangeResponse, ResponseHeader, services } from '@quorate/protocol';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { EtcdClient } from '../client.ts';
import { FakeServer } from '../e2e/fake-server.ts';

const { Range, Txn } = services['etcdserverpb.KV'];
const { LeaseGrant, LeaseRevoke } = services['etcdserverpb.Lease'];

const header = ResponseHeader.create({ revision: 7 });
const noRange = { response: { case: 'responseRange', value: RangeResponse.create({ header }) } } as const;
const noPut = { response: { case: 'responsePut', value: { header, prevKv: undefined } } } as const;
const taken = { messages: [{ header, succeeded: true, responses: [noPut, noRange] }] };
const granted = (id: bigint) => ({ messages: [{ header, id, ttl: 60, error: '' }] });
const noLeader = { status: 14, text: 'etcdserver: no leader' };
const timedOut = { status: 14, text: 'etcdserver: request timed out' };

let server: FakeServer;
let client: EtcdClient;

beforeEach(async () => {
  server = await FakeServer.start();
  server
    .on(LeaseGrant, ({ request }) => granted(request.id))
    .on(LeaseRevoke, () => ({ messages: [{ header }] }))
    .on(Range, () => ({ messages: [RangeResponse.create({ header })] }))
    .on(Txn, () => taken);
  client = new EtcdClient({ endpoints: server.endpoint, attemptsMax: 1 });
});

afterEach(async () => {
  await client.close();
  await server[Symbol.asyncDispose]();
});

it('a lock outlasts the calls that get its lease', async () => {
  server.on(LeaseGrant, ({ request, before }) => (before < 2 ? noLeader : granted(request.id)));
  expect((await client.mutex('m').acquire()).revision).toBe(7);
});

it.each([true, false])('a campaign outlasts the calls that join the queue (given a session: %s)', async (isGiven) => {
  server.on(Txn, ({ before }) => (before < 3 ? timedOut : taken));
  const session = isGiven ? await client.session() : undefined;
  expect((await client.election('e').campaign('me', { session })).revision).toBe(7);
});

it('an attempt without waiting ends with its first call, unless it has a time limit', async () => {
  server.on(Txn, ({ before }) => (before < 2 ? noLeader : taken));
  await expect(client.mutex('m').tryAcquire()).rejects.toMatchObject({ code: 'no-leader' });
  expect(await client.mutex('m').tryAcquire({ timeoutMs: Infinity })).toBeDefined();
});
