import { AuthUserAddRequest } from '@quorate/protocol';
import { beforeEach, expect, it } from 'vitest';
import { TestCluster, type TestMember } from '../../testdata/test-cluster.ts';

let cluster: TestCluster;
let upgraded: TestMember;
beforeEach(async () => {
  cluster = await TestCluster.started(3);
  [upgraded] = cluster.members as [TestMember];
  await cluster.clock.runUntil(
    () => cluster.running.every(({ member }) => member.state.membership.list().every(({ name }) => name !== '')),
    10_000,
  );
});

function addUser(name: string): Promise<unknown> {
  const request = AuthUserAddRequest.create({ name, options: { noPassword: true } });
  return cluster.finish(upgraded.member.propose('authUserAdd', request, AuthUserAddRequest.encode(request)));
}

it('a kind of entry that a member has not announced is refused, and the error names the member', async () => {
  cluster.network.entryKinds.set(3n, new Set());
  await expect(addUser('a')).rejects.toMatchObject({
    code: 'not-capable',
    message: 'etcdserver: not capable: the member m3 (3) runs an older version: upgrade it first',
  });
  expect(upgraded.member.state.auth.revision).toBe(1);
  // Every member can apply these.
  expect(await upgraded.put('k', 'v')).toBe(2);
});

it('it is accepted once all members have announced it, or run etcd', async () => {
  cluster.network.entryKinds.set(2n, 'etcd');
  await addUser('a');
  expect(upgraded.member.state.auth.revision).toBe(2);
});

it('a member that has not connected yet has a moment to announce itself, then counts as old', async () => {
  const kinds = cluster.network.entryKinds.get(3n) ?? new Set<string>();
  cluster.network.entryKinds.delete(3n);
  cluster.clock.setTimer(300, () => cluster.network.entryKinds.set(3n, kinds));
  await addUser('a');
  cluster = await TestCluster.started(3);
  [upgraded] = cluster.members as [TestMember];
  await cluster.clock.advance(1_000);
  cluster.network.entryKinds.delete(3n);
  await expect(addUser('a')).rejects.toThrow('m3 (3) cannot be reached: start or remove it first');
});

it('a kind that the log has contained before is accepted whatever the members announce', async () => {
  await addUser('a');
  cluster.network.entryKinds.set(3n, new Set());
  await addUser('b');
  expect(upgraded.member.state.auth.revision).toBe(3);
});

it('a member that never started has no version yet', async () => {
  cluster = new TestCluster(3);
  for (const member of cluster.members.slice(0, 2)) await member.start();
  [upgraded] = cluster.members as [TestMember];
  await cluster.clock.advance(5_000);
  // One that is catching up has connected, but its start is not in the log yet.
  cluster.network.entryKinds.set(3n, new Set());
  await expect(addUser('a')).rejects.toThrow('the member 3 runs an older version');
  cluster.network.entryKinds.delete(3n);
  await addUser('a');
});

it('a member that has not connected may run etcd, which would apply a txn wrongly when it returns', () => {
  for (const id of [1n, 2n, 3n]) cluster.network.entryKinds.set(id, new Set());
  expect(upgraded.member.hasEtcdPeer).toBe(false);
  cluster.network.entryKinds.delete(3n);
  expect(upgraded.member.hasEtcdPeer).toBe(true);
  cluster.network.entryKinds.set(3n, 'etcd');
  expect(upgraded.member.hasEtcdPeer).toBe(true);
});
