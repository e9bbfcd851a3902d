import type { ReadablePoint } from '@quorate/backup/recover';
import type { EtcdBackend } from '@quorate/grpc-server';
import type { MemberBackups } from '@quorate/member';
import { BackupRangeRequest, BackupRecoverRequest, BackupRecoverResponse } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { backupMethods } from './backup-methods.ts';
import { call, laterAuthentication, mockPipeline } from './testdata/mock-pipeline.ts';

it.each([
  [true, [expect.stringContaining('unconfirmed base backup')]],
  [false, []],
])('a response warns if its base backup is unconfirmed (%s)', async (isUnconfirmed, warnings) => {
  const read = (_: unknown, work: (opened: Partial<ReadablePoint>) => unknown) => work({ revision: 5, isUnconfirmed });
  const member = { clusterId: 1n, memberId: 2n, revision: () => 5, raftTerm: () => 1 };
  const backend = { member, lease: { leases: async () => ({ leases: [] }) } } as unknown as EtcdBackend;
  const api = { backend, pipeline: mockPipeline({}) };
  const method = backupMethods(api, { points: { read } } as unknown as MemberBackups).at(-1);
  if (method?.kind !== 'unary') expect.fail();
  const response = await method.handle(BackupRecoverRequest.create({ dryRun: true }), new Uint8Array(0), call as never);
  expect(BackupRecoverResponse.decode(response as Uint8Array)).toMatchObject({ revision: 5, warnings });
});

it.for([
  ['while the backup was opened', 5],
  ['before a point that this member has not reached', 6],
] as const)('a range of a backup is refused if the permission ended %s', async ([, revision]) => {
  const { auth, authorization, enable, refusal } = laterAuthentication();
  const read = (_: unknown, work: (opened: unknown) => unknown) => {
    if (revision === 5) enable();
    return work({ revision, store: { rangeSliced: () => ({ kvs: [], more: false }) } });
  };
  const backend = { member: { revision: () => 5 } } as unknown as EtcdBackend;
  const pipeline = mockPipeline({ authorization, state: { auth }, linearizableBarrier: async () => enable() });
  const method = backupMethods({ backend, pipeline }, { points: { read } } as unknown as MemberBackups)[1];
  if (method?.kind !== 'unary') expect.fail();
  const request = BackupRangeRequest.create({ key: Buffer.from('secret') });
  await expect(method.handle(request, new Uint8Array(0), call as never)).rejects.toBe(refusal);
});

it('an anonymous caller cannot have a backup opened by naming no keys', async () => {
  const { auth, authorization, enable, refusal } = laterAuthentication();
  enable();
  const api = { backend: {} as EtcdBackend, pipeline: mockPipeline({ authorization, state: { auth } }) };
  const method = backupMethods(api, { points: { read: () => expect.fail() } } as unknown as MemberBackups).at(-1);
  if (method?.kind !== 'unary') expect.fail();
  await expect(method.handle(BackupRecoverRequest.create({}), new Uint8Array(0), call as never)).rejects.toBe(refusal);
});
