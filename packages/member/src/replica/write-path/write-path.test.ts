import { VirtualClock } from '@quorate/ports/simulated';
import { TxnRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { nobody } from '../../state/auth/caller.ts';
import { MemberError } from '../../state/member-error.ts';
import { PendingWrites } from './pending-writes.ts';
import { RequestIds } from './request-ids.ts';
import { WritePath, type WritePathOptions } from './write-path.ts';

function refuse(): never {
  throw new Error('it reads too much');
}

function stateWith(store: WritePathOptions['state']['store']): WritePathOptions['state'] {
  return { store, alarms: { isAnyActive: false, requireAllowed: () => {} } };
}

const clock = new VirtualClock();
const random = { below: () => 0, bytes: (length: number) => new Uint8Array(length) };

function pathWith(options: Partial<WritePathOptions>): WritePath {
  const ids = new RequestIds(1n, random);
  const timeouts = { isLost: () => false, errorOf: () => new MemberError('timeout') };
  const accepted: Partial<WritePathOptions> = {
    clock,
    ids,
    requestBytesMax: 1000,
    pending: new PendingWrites({ clock, ids, timeoutMs: 1000, bytesMax: 2 ** 27, timeouts, onAnswered: () => {} }),
    permissions: { admit: () => undefined },
    support: { mayIncludeEtcd: false },
    quota: { admits: () => true },
    unappliedEntries: () => 0,
    onQueued: () => {},
    ...options,
  };
  return new WritePath(accepted as WritePathOptions);
}

/** Returns the outcome of a request while this many entries wait to be applied. */
function outcomeOf(
  kind: 'leaseRevoke' | 'compaction' | 'txn' | 'deleteRange',
  unappliedEntries: number,
  prioritisesLeaseRevoke: boolean,
): string {
  let outcome = 'taken';
  const options: Partial<WritePathOptions> = {
    prioritisesLeaseRevoke,
    state: stateWith({ checkWrite: refuse }),
    unappliedEntries: () => unappliedEntries,
  };
  const failed = (error: unknown) => {
    outcome = String(error);
  };
  pathWith(options).write(kind, {} as never, new Uint8Array(8), nobody, {
    applied: () => {},
    failed,
  });
  return outcome;
}

it('an overloaded member rejects requests, and lease revocations later if they have priority', () => {
  const refused = 'MemberError: etcdserver: too many requests';
  expect(outcomeOf('compaction', 5000, false)).toBe('taken');
  expect(outcomeOf('compaction', 5001, true)).toBe(refused);
  expect(outcomeOf('leaseRevoke', 5001, false)).toBe(refused);
  expect(outcomeOf('leaseRevoke', 10_000, true)).toBe('taken');
  expect(outcomeOf('leaseRevoke', 10_001, true)).toBe(refused);
});

it('transactions and deletions are rejected because of what they read', () => {
  expect(outcomeOf('txn', 0, false)).toBe('Error: it reads too much');
  expect(outcomeOf('deleteRange', 0, false)).toBe('Error: it reads too much');
  expect(outcomeOf('compaction', 0, false)).toBe('taken');
});

it('transactions that read much are rejected while others like them are pending', () => {
  const outcomes: string[] = [];
  let reads = 90_000;
  const store = { checkWrite: () => reads };
  const path = pathWith({ state: stateWith(store) });
  const write = () =>
    path.write('txn', TxnRequest.create(), new Uint8Array(8), nobody, {
      applied: () => {},
      failed: (error) => outcomes.push(String(error)),
    });
  for (let i = 0; i < 7; i++) write();
  expect(outcomes).toEqual(Array(2).fill('MemberError: etcdserver: too many requests'));
  reads = 10;
  write();
  expect(outcomes).toHaveLength(2);
  path.stop();
  expect(outcomes).toHaveLength(8);
});
