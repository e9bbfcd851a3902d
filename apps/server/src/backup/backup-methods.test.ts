import type { ReadableMoment } from '@quorate/backup';
import type { EtcdBackend } from '@quorate/grpc-server';
import type { MemberBackups } from '@quorate/member/internal';
import { BackupRangeRequest, BackupRecoverRequest, BackupRecoverResponse } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { backupMethods } from './backup-methods.ts';

it.each([
  [true, [expect.stringContaining('unconfirmed base backup')]],
  [false, []],
])('a response warns if its base backup is unconfirmed (%s)', async (isUnconfirmed, warnings) => {
  const read = (_: unknown, work: (opened: Partial<ReadableMoment>) => unknown) => work({ revision: 5, isUnconfirmed });
  const member = { clusterId: 1n, memberId: 2n, revision: () => 5, raftTerm: () => 1 };
  const backend = { member, lease: { leases: async () => ({ leases: [] }) } } as unknown as EtcdBackend;
  const method = backupMethods({ moments: { read } } as unknown as MemberBackups, backend, {} as never, {} as never).at(
    -1,
  );
  if (method?.kind !== 'unary') expect.fail();
  const response = await method.handle(BackupRecoverRequest.create({ dryRun: true }), new Uint8Array(0), {} as never);
  expect(BackupRecoverResponse.decode(response as Uint8Array)).toMatchObject({ revision: 5, warnings });
});

it.for([
  ['while the backup was opened', 5],
  ['before a point that this member has not reached', 6],
] as const)('a range of a backup is refused if the permission ended %s', async ([, revision]) => {
  const refusal = new Error('permission denied');
  let isAllowed = true;
  const requireRead = () => {
    if (!isAllowed) throw refusal;
  };
  const read = (_: unknown, work: (opened: unknown) => unknown) => {
    isAllowed = revision > 5;
    return work({ revision, store: { rangeSliced: () => ({ kvs: [], more: false }) } });
  };
  const member = { clusterId: 1n, memberId: 2n, revision: () => 5, raftTerm: () => 1 };
  const backend = { member, kv: { range: requireRead } } as unknown as EtcdBackend;
  const linearizableBarrier = async () => {
    isAllowed = false;
  };
  const identity = { of: () => {} } as never;
  const replica = { admission: { permissions: { requireRead } }, linearizableBarrier } as never;
  const method = backupMethods({ moments: { read } } as unknown as MemberBackups, backend, identity, replica)[1];
  if (method?.kind !== 'unary') expect.fail();
  const request = BackupRangeRequest.create({ key: Buffer.from('secret') });
  await expect(method.handle(request, new Uint8Array(0), {} as never)).rejects.toBe(refusal);
});
