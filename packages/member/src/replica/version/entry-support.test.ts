import { AuthUserAddRequest } from '@quorate/protocol';
import { beforeEach, expect, it } from 'vitest';
import { TestCluster, type TestMember } from '../../testdata/test-cluster.ts';
import { announcedEntryKinds } from './entry-support.ts';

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

it('the first user is added while a member is away that has not connected since this one started', async () => {
  const away = cluster.members[2] as TestMember;
  await away.stop();
  cluster.network.entryKinds.delete(away.id);
  await upgraded.restart();
  await cluster.clock.runUntil(() => upgraded.isPublished, 30_000);
  await addUser('a');
  await away.start();
  await away.get('any');
  expect(away.member.state.auth.revision).toBe(2);
});

it('a member announces all that 0.4.0 waits for', () => {
  const user = ['Add', 'Delete', 'ChangePassword', 'GrantRole', 'RevokeRole'].map((verb) => `authUser${verb}`);
  const role = ['Add', 'Delete', 'GrantPermission', 'RevokePermission'].map((verb) => `authRole${verb}`);
  const others = ['authEnable', 'authDisable', 'checksPageReferences', 'hashesRanges', 'batchesRenewals'];
  expect(announcedEntryKinds).toEqual(expect.arrayContaining([...user, ...role, ...others]));
});

it('a member that has not connected may run etcd, which would apply a txn wrongly when it returns', () => {
  for (const id of [1n, 2n, 3n]) cluster.network.entryKinds.set(id, new Set());
  expect(upgraded.member.hasEtcdPeer).toBe(false);
  cluster.network.entryKinds.delete(3n);
  expect(upgraded.member.hasEtcdPeer).toBe(true);
  cluster.network.entryKinds.set(3n, 'etcd');
  expect(upgraded.member.hasEtcdPeer).toBe(true);
});
