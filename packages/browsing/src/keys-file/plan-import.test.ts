import { expect, it, vi } from 'vitest';
import { planImport } from './plan-import.ts';

const [alive, ended, other] = [7n, 8n, 9n];
const [key, value] = [Buffer.from('key'), Buffer.from('value')];

/** A cluster in which the key has the same value and this lease, or does not exist. */
const clusterWith = (lease: bigint | string | undefined) => ({
  read: async (keys: readonly Uint8Array[]) =>
    keys.map(() => (lease === undefined ? undefined : { value, lease, modRevision: 3 })),
  hasLease: vi.fn(async (id: bigint) => id !== ended),
});

it.each([
  ['gets its lease if that is alive', alive, undefined, { lease: alive, isSame: false, isLeftOut: false }],
  ['gets its lease in place of another', alive, other, { lease: alive, isSame: false, isLeftOut: false }],
  ['with its value and lease is the same', alive, `${alive}`, { isSame: true, isLeftOut: false }],
  ['is left out if its lease has ended', ended, undefined, { isSame: false, isLeftOut: true }],
  ['does not take the lease of its successor', ended, other, { isSame: false, isLeftOut: true }],
  ['that was permanent is so again', 0n, other, { lease: 0n, isSame: false, isLeftOut: false }],
  ['keeps its lease if the file does not name one', undefined, other, { lease: undefined, isSame: true }],
])('a key %s', async (_, had, has, planned) => {
  expect(await planImport(clusterWith(has), [{ key, value, lease: had }])).toMatchObject([planned]);
});

it('on request, only keys whose lease has ended become permanent, and each lease is asked for once', async () => {
  const cluster = clusterWith(undefined);
  const entries = [ended, alive, ended, 0n].map((lease) => ({ key, value, lease }));
  expect(await planImport(cluster, entries, true)).toMatchObject(
    [0n, alive, 0n, 0n].map((lease) => ({ lease, isLeftOut: false })),
  );
  expect(cluster.hasLease.mock.calls).toEqual([[ended], [alive]]);
});
