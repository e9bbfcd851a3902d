import { expect, it } from 'vitest';
import { independentBatches } from './independent-batches.ts';
import type { GuardedPut } from './running-cluster.ts';

function put(kind: string, name: string, owner?: string): GuardedPut {
  const ownerReferences = owner === undefined ? [] : [{ apiVersion: 'v1', kind: 'Owner', name: owner, uid: owner }];
  const value = Buffer.from(JSON.stringify({ apiVersion: 'v1', kind, metadata: { name, uid: name, ownerReferences } }));
  return { key: Buffer.from(`/registry/${kind}/${name}`), value, lease: 0n, modRevision: 0 };
}

it('objects are not written beside their namespace or owner, and otherwise many at once', () => {
  const pods = Array.from({ length: 20 }, (_, index) => put('Pod', `pod-${index}`, 'set'));
  const batches = [[put('Namespace', 'shop')], [put('ReplicaSet', 'set')], ...pods.map((pod) => [pod])];
  const groups = [...independentBatches(batches)].map((group) => group.flat().map(({ key }) => `${Buffer.from(key)}`));
  expect(groups.slice(0, 2)).toEqual([['/registry/Namespace/shop'], ['/registry/ReplicaSet/set']]);
  expect(groups.slice(2).map(({ length }) => length)).toEqual([16, 4]);
});

it('large batches are written one by one, so that an interruption spares the later ones', () => {
  const batch = Array.from({ length: 100 }, (_, at) => ({ ...put('', `${at}`), value: Buffer.from('plain') }));
  expect([...independentBatches([batch, batch, batch])]).toEqual([[batch], [batch], [batch]]);
});
