import { LeaseTimeToLiveRequest } from '@quorate/protocol';
import { Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { createLeaseBackend } from './lease-backend.ts';
import { call, mockPipeline } from './testdata/mock-pipeline.ts';

const keys = Array.from({ length: 20_000 }, (_, index) => Buffer.from(`key/${index}`));
const request = LeaseTimeToLiveRequest.create({ id: 9n, keys: true });

/** A lease with many keys, asked for by a user who needs a permission for each. */
function backendWith(requireRead: (caller: unknown, key: Uint8Array) => void) {
  const permissions = {
    requireIdentity: () => {},
    requireLeaseKeys: () => {},
    administratorError: () => new Error('no administrator'),
    requireRead,
  };
  const lease = { remainingTtl: 5, grantedTtl: 10, keys };
  // As if each slice took five milliseconds.
  let nowMs = 0;
  const clock = { monotonicMs: () => (nowMs += 5), nextTurn: (callback: () => void) => setImmediate(callback) };
  const member = {
    authorization: { permissions },
    leases: { timeToLive: async () => ({ revision: 3, lease }) },
    state: { store: { sharing: new Sharing({ clock }) } },
  };
  return createLeaseBackend(mockPipeline(member));
}

it('other calls run while the permissions for the keys of a large lease are checked', async () => {
  let checked = 0;
  const checkedInTurn: number[] = [];
  const backend = backendWith(() => checked++);
  let isDone = false;
  const response = backend.timeToLive(request, call).finally(() => {
    isDone = true;
  });
  while (!isDone) {
    const before = checked;
    await new Promise(setImmediate);
    checkedInTurn.push(checked - before);
  }
  expect((await response).keys).toEqual(keys);
  expect(checked).toBe(keys.length);
  expect(Math.max(...checkedInTurn)).toBeLessThan(keys.length / 5);
});

it('one key that the user may not read is enough to refuse the list', async () => {
  const backend = backendWith((_, key) => {
    if (key === keys.at(-1)) throw new Error('etcdserver: permission denied');
  });
  await expect(backend.timeToLive(request, call)).rejects.toThrow('permission denied');
});
