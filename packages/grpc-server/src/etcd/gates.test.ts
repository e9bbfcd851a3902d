import { services } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { StatusCode } from '../status/status-code.ts';
import { LocalClient } from '../testdata/local-client.ts';

const { Range, Put } = services['etcdserverpb.KV'];
const { Defragment, Status, Snapshot } = services['etcdserverpb.Maintenance'];
const { MemberList } = services['etcdserverpb.Cluster'];
const { Watch } = services['etcdserverpb.Watch'];
const key = Buffer.from('a');

it('nothing is served until the cluster version is decided', async () => {
  const client = new LocalClient();
  client.backend.state.capable = false;
  await expect(client.call(Range, { key })).rejects.toMatchObject({
    code: StatusCode.FailedPrecondition,
    message: 'etcdserver: not capable',
  });
});

it('a learner serves its status, members, snapshots, defragmentation and serializable ranges, and nothing else', async () => {
  const client = new LocalClient();
  client.backend.state.learner = true;
  const refused = { code: StatusCode.FailedPrecondition, message: 'etcdserver: rpc not supported for learner' };
  await expect(client.call(Put, { key })).rejects.toMatchObject(refused);
  await expect(client.call(Range, { key })).rejects.toMatchObject(refused);
  await expect(client.open(Watch).next()).rejects.toMatchObject(refused);
  expect((await client.call(MemberList)).members).toHaveLength(1);
  await expect(client.call(Range, { key, serializable: true })).resolves.toBeDefined();
  await expect(client.call(Status)).resolves.toMatchObject({ version: '3.7.1' });
  expect((await client.stream(Snapshot).rest()).length).toBeGreaterThan(1);
  await client.call(Defragment);
});

it('a request that requires a leader is rejected without one', async () => {
  const client = new LocalClient();
  client.backend.state.leader = false;
  const noLeader = { code: StatusCode.Unavailable, message: 'etcdserver: no leader' };
  await expect(client.call(Range, { key }, { hasleader: 'true' })).rejects.toMatchObject(noLeader);
  await expect(client.call(Range, { key })).resolves.toBeDefined();
  await expect(client.open(Watch, { hasleader: 'true' }).next()).rejects.toMatchObject(noLeader);
});

it('a request that requires a leader is let in while the next one is being elected', async () => {
  const client = new LocalClient();
  Object.assign(client.backend.state, { leader: false, electing: true });
  await expect(client.call(Range, { key }, { hasleader: 'true' })).resolves.toBeDefined();
});

it('a request that requires a leader waits for one election, and has no effect if that fails', async () => {
  const client = new LocalClient();
  const { backend } = client;
  backend.state.leader = false;
  const noLeader = { message: 'etcdserver: no leader' };
  const { revision } = backend.store;
  backend.member.nextLeader = async () => false;
  await expect(client.call(Put, { key }, { hasleader: 'true' })).rejects.toMatchObject(noLeader);
  expect(backend.store.revision).toBe(revision);
  backend.member.nextLeader = async () => true;
  await client.call(Put, { key }, { hasleader: 'true' });
  expect(backend.store.revision).toBe(revision + 1);
  await expect(client.open(Watch, { hasleader: 'true' }).next()).rejects.toMatchObject(noLeader);
});

it('streams that require a leader end when it is lost, others continue', async () => {
  const client = new LocalClient();
  const insisting = client.open(Watch, { hasleader: 'true' });
  const other = client.open(Watch);
  for (const listener of client.backend.leaderLostListeners) listener();
  await expect(insisting.next()).rejects.toMatchObject({
    code: StatusCode.Unavailable,
    message: 'etcdserver: no leader',
  });
  expect(other.call.ended).toBe(false);
});

it('a client version that is not UTF-8 is rejected', async () => {
  const client = new LocalClient();
  const headers = { 'client-api-version': '\xff\xfe' };
  await expect(client.call(Range, { key }, headers)).rejects.toMatchObject({
    code: StatusCode.InvalidArgument,
    message: 'etcdserver: invalid client api version',
  });
});
