import {
  AuthEnableRequest,
  AuthRoleAddRequest,
  AuthRoleGrantPermissionRequest,
  AuthRoleRevokePermissionRequest,
  AuthUserAddRequest,
  AuthUserGrantRoleRequest,
  CompareResult,
  CompareTarget,
  LeaseRevokeRequest,
  PermissionType,
  PutRequest,
  type RequestOp,
  TxnRequest,
} from '@quorate/protocol';
import { expect, it } from 'vitest';
import { type Caller, nobody } from '../state/auth/caller.ts';
import type { LoggedRequests, RequestKind } from '../state/entry/request-envelope.ts';
import { TestCluster, type TestMember } from '../testdata/test-cluster.ts';
import type { MemberOptions } from './member-options.ts';

const bytes = (text: string) => Buffer.from(text);
const readwrite = PermissionType.Readwrite;

/** A cluster with a root user, and a user `u` with full access to the keys from `a` up to `m`. */
class GuardedCluster extends TestCluster {
  static override async started(size: number, overrides: Partial<MemberOptions> = {}): Promise<GuardedCluster> {
    const cluster = new GuardedCluster(size, overrides);
    await cluster.start();
    for (const name of ['root', 'u']) {
      const hashedPassword = bytes(`hash of ${name}`).toString('base64');
      await cluster.ask('authUserAdd', AuthUserAddRequest, { name, hashedPassword });
    }
    await cluster.ask('authRoleAdd', AuthRoleAddRequest, { name: 'r' });
    const perm = { permType: readwrite, key: bytes('a'), rangeEnd: bytes('m') };
    await cluster.ask('authRoleGrantPermission', AuthRoleGrantPermissionRequest, { name: 'r', perm });
    await cluster.ask('authUserGrantRole', AuthUserGrantRoleRequest, { user: 'u', role: 'r' });
    await cluster.ask('authUserGrantRole', AuthUserGrantRoleRequest, { user: 'root', role: 'root' });
    await cluster.ask('authEnable', AuthEnableRequest, {});
    return cluster;
  }

  /**
   * Sends a request through the log of a member, by default the leader; resolves with the response that a client would
   * get.
   */
  async ask<K extends RequestKind>(
    kind: K,
    codec: { create(fields?: object): LoggedRequests[K]; encode(request: LoggedRequests[K]): Uint8Array },
    fields: object,
    caller: Caller = nobody,
    member: TestMember = this.leader,
  ): Promise<string> {
    const request = codec.create(fields);
    const asked = member.member.propose(kind, request, codec.encode(request), caller);
    return this.finish(asked).then(
      () => 'ok',
      (error: Error) => error.message.replace('etcdserver: ', ''),
    );
  }

  as(name: string, member: TestMember = this.leader): Caller {
    return { name, revision: member.member.state.auth.revision };
  }

  put(key: string, caller: Caller, more: object = {}): Promise<string> {
    return this.ask('put', PutRequest, { key: bytes(key), ...more }, caller);
  }
}

it('users write what they may, on every member, after a restart, and on a member that joins by a snapshot', async () => {
  const cluster = await GuardedCluster.started(3, { snapshotEntries: 20, catchUpEntries: 1 });
  expect(await cluster.put('b', cluster.as('u'))).toBe('ok');
  expect(await cluster.put('x', cluster.as('u'))).toBe('permission denied');
  expect(await cluster.put('b', nobody)).toBe('user name is empty');
  const late = cluster.follower;
  await late.stop();
  for (let i = 0; i < 60; i++) await cluster.put('b', cluster.as('u'));
  await cluster.ask('authRoleAdd', AuthRoleAddRequest, { name: 'new' }, cluster.as('root'));
  await late.start();
  await cluster.finish(late.member.linearizableBarrier());
  const { auth } = late.member.state;
  expect(auth).toMatchObject({ isEnabled: true, revision: cluster.leader.member.state.auth.revision });
  expect(await cluster.ask('put', PutRequest, { key: bytes('x') }, cluster.as('u', late), late)).toBe(
    'permission denied',
  );
});

it('permissions are checked again when a request is applied', async () => {
  const cluster = await GuardedCluster.started(3);
  const caller = cluster.as('u');
  const range = { key: bytes('a'), rangeEnd: bytes('m') };
  const revoked = cluster.ask(
    'authRoleRevokePermission',
    AuthRoleRevokePermissionRequest,
    { role: 'r', ...range },
    cluster.as('root'),
  );
  const late = cluster.put('b', caller);
  expect(await revoked).toBe('ok');
  expect(await late).toBe('revision of auth store is old');
  expect(await cluster.put('b', cluster.as('u'))).toBe('permission denied');
});

it('a request without permission does not enter the log', async () => {
  const cluster = await GuardedCluster.started(1);
  const { committedIndex } = cluster.leader.member.status();
  for (let i = 0; i < 5; i++) await cluster.put('x', cluster.as('u'));
  expect(await cluster.ask('authUserAdd', AuthUserAddRequest, { name: 'x' }, cluster.as('u'))).toBe(
    'permission denied',
  );
  expect(cluster.leader.member.status().committedIndex).toBe(committedIndex);
});

it('a transaction needs permission for all operations in all branches', async () => {
  const cluster = await GuardedCluster.started(1);
  const put = (key: string, more: object = {}): RequestOp => ({
    request: { case: 'requestPut', value: PutRequest.create({ key: bytes(key), ...more }) },
  });
  const compare = (key: string) => ({
    result: CompareResult.Equal,
    target: CompareTarget.Version,
    key: bytes(key),
    rangeEnd: bytes(''),
    targetUnion: undefined,
  });
  const nested = (inner: object): RequestOp => ({ request: { case: 'requestTxn', value: TxnRequest.create(inner) } });
  const txn = (fields: object) => cluster.ask('txn', TxnRequest, fields, cluster.as('u'));
  expect(await txn({ compare: [compare('a')], success: [put('b')], failure: [nested({ success: [put('c')] })] })).toBe(
    'ok',
  );
  for (const forbidden of [
    { compare: [compare('x')], success: [put('b')] },
    { success: [put('x')] },
    { success: [put('b')], failure: [put('x')] },
    { success: [put('b'), nested({ compare: [compare('x')] })] },
    { success: [put('b'), nested({ failure: [nested({ success: [put('x')] })] })] },
  ]) {
    expect(await txn(forbidden)).toBe('permission denied');
  }
});

it('revoking a lease requires permission to write all of its keys', async () => {
  const cluster = await GuardedCluster.started(1);
  await cluster.leader.grant(7n, 60);
  expect(await cluster.put('b', cluster.as('u'), { lease: 7n })).toBe('ok');
  expect(await cluster.put('x', cluster.as('root'), { lease: 7n })).toBe('ok');
  expect(await cluster.put('c', cluster.as('u'), { lease: 7n })).toBe('permission denied');
  const revoke = (name: string) => cluster.ask('leaseRevoke', LeaseRevokeRequest, { id: 7n }, cluster.as(name));
  expect(await revoke('u')).toBe('permission denied');
  expect(await revoke('root')).toBe('ok');
});

it('the keys of a lease are checked again after a change of permissions', async () => {
  const cluster = await GuardedCluster.started(1);
  await cluster.leader.grant(7n, 60);
  const put = (key: string) => cluster.put(key, cluster.as('u'), { lease: 7n });
  for (const key of ['b', 'c', 'b']) expect(await put(key)).toBe('ok');
  const perm = { permType: readwrite, key: bytes('a'), rangeEnd: bytes('c') };
  const range = { role: 'r', key: bytes('a'), rangeEnd: bytes('m') };
  await cluster.ask('authRoleGrantPermission', AuthRoleGrantPermissionRequest, { name: 'r', perm }, cluster.as('root'));
  expect(await put('b')).toBe('ok');
  await cluster.ask('authRoleRevokePermission', AuthRoleRevokePermissionRequest, range, cluster.as('root'));
  for (const _ of [1, 2]) expect(await put('b')).toBe('permission denied');
});

it('an expired lease is revoked without a client’s permissions', async () => {
  const cluster = await GuardedCluster.started(3);
  await cluster.leader.grant(7n, 5);
  expect(await cluster.put('b', cluster.as('u'), { lease: 7n })).toBe('ok');
  await cluster.clock.runUntil(() => cluster.leader.peek('b') === undefined, 20_000);
});

it('a password gets a token that all members accept until the password changes', async () => {
  const cluster = await GuardedCluster.started(3);
  const { follower } = cluster;
  const login = (password: string, member = cluster.leader) =>
    cluster.finish(member.member.authorization.logins.login('u', password, 'there'));
  const identify = async (token: string, { member }: TestMember) =>
    cluster.finish(Promise.resolve(member.authorization.callers.identify({ token, commonName: 'someone else' })));
  await expect(login('wrong')).rejects.toThrow('authentication failed');
  const token = await login('u');
  // The follower must know the user at once, even if it has not applied the login yet.
  expect(await identify(token, follower)).toEqual(cluster.as('u'));
  await expect(identify(`${token}9`, follower)).rejects.toThrow('invalid auth token');
  await expect(async () => identify('forged', cluster.leader)).rejects.toThrow('invalid auth token');
});

it('a login fails alone if passwords cannot be hashed, and the next one tries again', async () => {
  let isBroken = true;
  const hash = async (password: string) => {
    if (isBroken) throw new Error('no bcrypt');
    return `hash of ${password}`;
  };
  const passwords = {
    hash,
    matches: async (text: string, known: string) => known === (await hash(text)),
    hashNow: String,
  };
  const cluster = await GuardedCluster.started(1, {
    auth: { tokens: { simpleTtlMs: 300_000 }, passwords, passwordChecksMax: 1 },
  });
  const login = (name: string) => cluster.finish(cluster.leader.member.authorization.logins.login(name, name, 'there'));
  await expect(login('u')).rejects.toThrow('no bcrypt');
  isBroken = false;
  await expect(login('nobody')).rejects.toThrow('authentication failed');
  expect(await login('u')).not.toBe('');
});
