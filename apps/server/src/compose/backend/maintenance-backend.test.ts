import { nobody } from '@quorate/auth';
import type { Call } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import type { Defragmenter } from '@quorate/member/internal';
import { DowngradeAction } from '@quorate/protocol';
import { Sharing } from '@quorate/sharing';
import { VirtualClock } from '@quorate/simulated-ports';
import { expect, it, vi } from 'vitest';
import type { CallIdentity } from './call-identity.ts';
import { type MaintenanceOptions, MemberMaintenanceBackend } from './maintenance-backend.ts';

const call = { peer: {} } as Call;
const identity = { of: () => nobody } as unknown as CallIdentity;

/** A member whose copies consist of two chunks. Every copy fails while `isDamaged` is true. */
function backendOf(
  disk: { isDamaged: boolean; close?: () => void },
  refusalAfterCopy?: Error,
): MemberMaintenanceBackend {
  async function* chunks() {
    yield new Uint8Array(1);
    yield new Uint8Array(1);
  }
  const copy = async () => {
    if (disk.isDamaged) throw new Error('damaged');
    return { database: { sizeBytes: 2, chunks, close: disk.close } };
  };
  const member = {
    admission: { permissions: { requireAdministrator: () => {}, administratorError: () => refusalAfterCopy } },
    state: { copy, clusterStore: { storageVersion: '3.7.0' } },
  };
  const options = {
    quotaBytes: 1,
    defragmenter: {} as Defragmenter,
    sharing: new Sharing({ clock: new VirtualClock() }),
  };
  return new MemberMaintenanceBackend(member as unknown as Member, identity, options);
}

it('clients get a limited number of snapshots at a time, and the next one when one has been read or given up', async () => {
  const disk = { isDamaged: true };
  const backend = backendOf(disk);
  for (let i = 0; i < 20; i++) await expect(backend.snapshot(call)).rejects.toThrow('damaged');
  disk.isDamaged = false;
  const copies = await Promise.all(Array.from({ length: 16 }, () => backend.snapshot(call)));
  const [first, second] = copies.map(({ chunks }) => chunks);
  const tooMany = { message: 'etcdserver: too many requests' };
  await expect(backend.snapshot(call)).rejects.toMatchObject(tooMany);
  for await (const chunk of first as AsyncIterable<Uint8Array>) expect(chunk).toHaveLength(1);
  await backend.snapshot(call);
  await expect(backend.snapshot(call)).rejects.toMatchObject(tooMany);
  for await (const _ of second as AsyncIterable<Uint8Array>) break;
  await backend.snapshot(call);
});

it('a snapshot is refused and its copy closed if authentication was enabled while it waited', async () => {
  const [close, refusal] = [vi.fn(), new Error('user name is empty')];
  const backend = backendOf({ isDamaged: false, close }, refusal);
  for (let i = 0; i < 20; i++) await expect(backend.snapshot(call)).rejects.toBe(refusal);
  expect(close).toHaveBeenCalledTimes(20);
});

it('a downgrade is refused if the member learns of authentication as it catches up', async () => {
  const [requireAdministrator, setDowngrade, refusal] = [vi.fn(), vi.fn(), new Error('user name is empty')];
  const member = {
    admission: { permissions: { requireAdministrator } },
    linearizableBarrier: async () => void requireAdministrator.mockThrow(refusal),
    state: { clusterStore: { clusterVersion: '3.7.0', downgrade: { enabled: false } }, store: { revision: 1 } },
    version: { setDowngrade },
  };
  const backend = new MemberMaintenanceBackend(member as unknown as Member, identity, {} as MaintenanceOptions);
  await expect(backend.downgrade({ action: DowngradeAction.Enable, version: '3.6' }, call)).rejects.toBe(refusal);
  expect(setDowngrade).not.toHaveBeenCalled();
});
