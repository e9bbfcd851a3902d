import type { Defragmenter } from '@quorate/member';
import { VirtualClock } from '@quorate/ports/simulated';
import { DowngradeAction } from '@quorate/protocol';
import { Sharing } from '@quorate/scheduler';
import { expect, it, vi } from 'vitest';
import { createMaintenanceBackend, type MaintenanceOptions } from './maintenance-backend.ts';
import { call, laterAuthentication, mockPipeline } from './testdata/mock-pipeline.ts';

/** A member whose copies consist of two chunks. Every copy fails while `isDamaged` is true. */
function backendOf(
  disk: { isDamaged: boolean; close?: () => void; onCopy?: () => void },
  later = laterAuthentication(),
) {
  async function* chunks() {
    yield new Uint8Array(1);
    yield new Uint8Array(1);
  }
  const copy = async () => {
    disk.onCopy?.();
    if (disk.isDamaged) throw new Error('damaged');
    return { database: { sizeBytes: 2, chunks, close: disk.close } };
  };
  const member = {
    authorization: later.authorization,
    state: { auth: later.auth, copy, clusterStore: { storageVersion: '3.7.0' } },
  };
  const options = {
    quotaBytes: 1,
    defragmenter: {} as Defragmenter,
    sharing: new Sharing({ clock: new VirtualClock() }),
  };
  return createMaintenanceBackend(mockPipeline(member), options);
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
  const [close, later] = [vi.fn(), laterAuthentication()];
  const backend = backendOf({ isDamaged: false, close, onCopy: later.enable }, later);
  for (let i = 0; i < 20; i++) {
    later.auth.isEnabled = false;
    await expect(backend.snapshot(call)).rejects.toBe(later.refusal);
  }
  expect(close).toHaveBeenCalledTimes(20);
});

it('a downgrade is refused if the member learns of authentication as it catches up', async () => {
  const [{ auth, authorization, enable, refusal }, setDowngrade] = [laterAuthentication(), vi.fn()];
  const member = {
    authorization,
    linearizableBarrier: async () => enable(),
    state: { auth, clusterStore: { clusterVersion: '3.7.0', downgrade: { enabled: false } }, store: { revision: 1 } },
    version: { setDowngrade },
  };
  const backend = createMaintenanceBackend(mockPipeline(member), {} as MaintenanceOptions);
  await expect(backend.downgrade({ action: DowngradeAction.Enable, version: '3.6' }, call)).rejects.toBe(refusal);
  expect(setDowngrade).not.toHaveBeenCalled();
});
