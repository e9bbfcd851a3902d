import { expect, it } from 'vitest';
import { leaseWarnings } from './plan-import.ts';

const plain = { modRevision: 1, isSame: false, hadLease: false, hasLease: false };
const dropped = { ...plain, hadLease: true };
const kept = { ...plain, hasLease: true };

it('an import warns of one key that loses its lease, and of one that keeps it', () => {
  expect(leaseWarnings([plain, dropped, kept])).toEqual([
    'Leases are not imported: a key that had one will not expire.',
    'A key keeps the lease that it has in the cluster, and will expire.',
  ]);
});

it('an import counts the keys that it warns of', () => {
  expect(leaseWarnings([plain, dropped, dropped, kept, kept, { ...kept, hadLease: true }])).toEqual([
    'Leases are not imported: 2 keys that had one will not expire.',
    '3 keys keep the leases that they have in the cluster, and will expire.',
  ]);
});

it('an import does not warn of a leased key that it leaves as it is', () => {
  expect(leaseWarnings([plain, { ...kept, isSame: true }])).toEqual([]);
});
