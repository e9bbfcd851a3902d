import type { TxnResult } from '@quorate/mvcc-store';
import { encodeTxnResponse } from '@quorate/mvcc-store/responses';
import { KeyValue, PutRequest, RangeRequest, RecoveryAction, type TxnRequest, TxnResponse } from '@quorate/protocol';
import { allAtOnce, type Computation } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { SmallCluster } from '../testdata/small-cluster.ts';
import { keyChanges, keysOf } from './key-changes.ts';
import { RecoveryPlan } from './recovery-plan.ts';
import type { RunningCluster } from './running-cluster.ts';

const bytes = (text: string) => Buffer.from(text);

function keys(values: Readonly<Record<string, string>>, lease = 0n): KeyValue[] {
  return Object.entries(values).map(([key, value]) =>
    KeyValue.create({ key: bytes(key), value: bytes(value), modRevision: 5, lease }),
  );
}

async function* each(list: readonly KeyValue[]): AsyncGenerator<KeyValue> {
  yield* list;
}

/** The operations of a transaction as etcd counts them. */
function opsOf({ compare, success }: TxnRequest): number {
  const nested = success.map(({ request }) => (request?.case === 'requestTxn' ? opsOf(request.value) : 0));
  return Math.max(compare.length, success.length) + Math.max(0, ...nested);
}

/** A store with some keys, and the transactions that it gets. */
async function fakeCluster(values: Readonly<Record<string, string>> = {}) {
  const { store } = await SmallCluster.create();
  const put = (key: string, value: string) => store.put(PutRequest.create({ key: bytes(key), value: bytes(value) }));
  for (const [key, value] of Object.entries(values)) put(key, value);
  const transactions: TxnRequest[] = [];
  const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
  const current = () => keysOf({ store, revision: store.revision }, all);
  const cluster: RunningCluster = {
    keys: current,
    get: async (key) => {
      const [found] = store.range(RangeRequest.create({ key })).kvs;
      return found && KeyValue.decode(found);
    },
    hasLease: async (id) => id === 7n,
    txn: async (request) => {
      transactions.push(request);
      expect(opsOf(request)).toBeLessThanOrEqual(128);
      const header = { clusterId: 0n, memberId: 0n, raftTerm: 1 };
      return TxnResponse.decode(
        encodeTxnResponse(header, allAtOnce(store.writeTxnSliced(request) as Computation<TxnResult>)) as Uint8Array,
      );
    },
  };
  const valuesNow = async () => {
    const found: Record<string, string> = {};
    for await (const { key, value } of current()) found[`${Buffer.from(key)}`] = `${Buffer.from(value)}`;
    return found;
  };
  return { cluster, transactions, store, put, valuesNow };
}

function plan(cluster: RunningCluster, overwrites: boolean, before: KeyValue[], withoutLeases = false) {
  const changes = keyChanges(each(before), cluster.keys({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) }));
  return RecoveryPlan.of(cluster, changes, { overwrites, withoutLeases }, () => true);
}

async function write(recovery: RecoveryPlan): Promise<{ written: number; revision: number }> {
  let written = 0;
  const { revision, error } = await recovery.write({
    onWritten: ({ length }) => {
      written += length;
    },
  });
  expect(error).toBeUndefined();
  return { written, revision };
}

it('deleted keys come back, and changed ones only if asked for', async () => {
  const before = [...keys({ a: '1', b: '1', c: '1' }), ...keys({ d: '1' }, 8n), ...keys({ e: '1' })];
  const { PutBack, Overwrite, Keep, KeepCreated, LeaseEnded } = RecoveryAction;
  const { cluster, valuesNow } = await fakeCluster({ b: '2', e: '1', f: '1' });
  const careful = await plan(cluster, false, before);
  expect(careful.keys.map(({ action }) => action)).toEqual([PutBack, Keep, PutBack, LeaseEnded, KeepCreated]);
  expect(await write(careful)).toMatchObject({ written: 2 });
  expect(await valuesNow()).toEqual({ a: '1', b: '2', c: '1', e: '1', f: '1' });
  const recovery = await plan(cluster, true, before);
  expect(recovery.keys.map(({ action }) => action)).toEqual([Overwrite, LeaseEnded, KeepCreated]);
  expect(await write(recovery)).toMatchObject({ written: 1 });
  expect(await valuesNow()).toEqual({ a: '1', b: '1', c: '1', e: '1', f: '1' });
});

it('keys whose lease has ended come back without one if asked for', async () => {
  const { cluster } = await fakeCluster();
  const recovery = await plan(cluster, false, keys({ a: '1' }, 8n), true);
  expect(await write(recovery)).toMatchObject({ written: 1 });
  expect(await cluster.get(bytes('a'))).toMatchObject({ lease: 0n });
});

it('many keys come back in one revision, except beside those that were changed', async () => {
  const many = keys(Object.fromEntries(Array.from({ length: 400 }, (_, n) => [`key-${1000 + n}`, 'x'])));
  const { cluster, store, put, valuesNow, transactions } = await fakeCluster();
  const recovery = await plan(cluster, false, many);
  put('key-1399', 'of somebody else');
  const { revision } = store;
  expect(await write(recovery)).toEqual({ written: 399, revision: revision + 2 });
  // All but the group of the changed key came at once.
  expect(store.keyAt('key-1000', revision + 1)).toBeDefined();
  expect(store.keyAt('key-1398', revision + 1)).toBeUndefined();
  const values = await valuesNow();
  expect(Object.keys(values)).toHaveLength(400);
  expect(values['key-1399']).toBe('of somebody else');
  expect(transactions).toHaveLength(2);
  const large = keys({ a: 'x'.repeat(700_000), b: 'x'.repeat(700_000) });
  await write(await plan(cluster, false, large));
  expect(transactions).toHaveLength(4);
});

it('Kubernetes objects are written after their namespace and their owners', async () => {
  const object = (kind: string, uid: string, owner = '') => {
    const ownerReferences = owner === '' ? [] : [{ apiVersion: 'v1', kind: 'any', name: 'any', uid: owner }];
    return JSON.stringify({ apiVersion: 'v1', kind, metadata: { name: uid, uid, ownerReferences } });
  };
  const before = keys({
    '/registry/controllers/a': object('Deployment', 'd'),
    '/registry/endpoints/a': 'no object',
    '/registry/namespaces/shop': object('Namespace', 'n'),
    '/registry/pods/shop/a': object('Pod', 'p', 'r'),
    '/registry/replicasets/shop/a': object('ReplicaSet', 'r', 'd'),
    '/registry/x/a': object('Circle', 'x', 'y'),
    '/registry/y/a': object('Circle', 'y', 'x'),
  });
  const { cluster, transactions } = await fakeCluster();
  await write(await plan(cluster, false, before));
  const order = transactions.flatMap(({ compare }) => compare.map(({ key }) => `${Buffer.from(key)}`.split('/')[2]));
  expect(order).toEqual(['namespaces', 'controllers', 'replicasets', 'pods', 'endpoints', 'x', 'y']);
});

it('no two Kubernetes objects of a kind come back in the same revision', async () => {
  const object = (kind: string, uid: string) =>
    JSON.stringify({ apiVersion: 'v1', kind, metadata: { name: uid, uid } });
  const pods = Object.fromEntries([1, 2, 3].map((n) => [`/registry/pods/shop/${n}`, object('Pod', `${n}`)]));
  const secrets = Object.fromEntries([1, 2].map((n) => [`/registry/secrets/shop/${n}`, `k8s:enc:aescbc:v1:key1:${n}`]));
  const { cluster, store } = await fakeCluster();
  expect(await write(await plan(cluster, false, keys({ ...pods, ...secrets })))).toMatchObject({ written: 5 });
  const range = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
  const revisions = new Map<string, number[]>();
  for await (const { key, modRevision } of keysOf({ store, revision: store.revision }, range)) {
    const kind = `${Buffer.from(key)}`.split('/')[2] ?? '';
    revisions.set(kind, [...(revisions.get(kind) ?? []), modRevision]);
  }
  for (const each of revisions.values()) expect(new Set(each).size).toBe(each.length);
});

it('an owner that neither exists nor comes back is named', async () => {
  const object = (uid: string, owner?: string) =>
    JSON.stringify({
      metadata: {
        uid,
        ...(owner && { ownerReferences: [{ apiVersion: 'apps/v1', kind: 'Deployment', name: owner, uid: owner }] }),
      },
    });
  const recovery = await plan(
    (await fakeCluster()).cluster,
    false,
    keys({ '/registry/replicasets/shop/a': object('1', 'web'), '/registry/replicasets/shop/b': object('2', '1') }),
  );
  expect(await recovery.warnings()).toEqual([
    '/registry/replicasets/shop/a belongs to Deployment web, which does not exist, so Kubernetes will delete it again',
  ]);
});
