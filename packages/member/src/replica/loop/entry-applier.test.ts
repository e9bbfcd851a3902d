import { DatabaseError } from '@quorate/bbolt';
import { StoreError } from '@quorate/mvcc-store';
import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { DeleteRangeRequest, Entry, EntryType, InternalRaftRequest, PutRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { SlowApplies } from '../../state/apply/slow-applies.ts';
import { nobody } from '../../state/auth/caller.ts';
import { FatalMemberError, MemberError } from '../../state/member-error.ts';
import { MemberMeasures } from '../../state/member-measures.ts';
import type { Write } from '../write-path/write.ts';
import { EntryApplier, type EntryApplierOptions } from './entry-applier.ts';

/** An entry applier whose requests either fail with `error` or are recorded. Each takes `turns`. */
function setUp(error?: Error, applyMs = 0, turns = 1) {
  const applied: unknown[] = [];
  const consistentIndex = { index: 0, term: 0 };
  let nowMs = 0;
  let turn = 0;
  const clock = Object.assign(new VirtualClock(), { monotonicMs: () => nowMs });
  const measures = new MemberMeasures();
  const outcomes: unknown[] = [];
  /** This member's pending write, if there is one. */
  const own: { write?: Write } = {};
  const options = {
    memberId: 1n,
    state: { consistentIndex, watchHub: { room: () => undefined } },
    node: { applyConfChange: () => undefined },
    writes: {
      find: (data: Uint8Array) => (own.write && Buffer.compare(own.write.data, data) === 0 ? own.write : undefined),
      applied: (_write: Write, result: unknown) => outcomes.push(result),
      failed: (_write: Write, reason: unknown) => outcomes.push(reason),
    },
    applier: {
      apply: ({ request }: { request: unknown }) => {
        if (error) throw error;
        if (++turn % turns !== 0) return undefined;
        applied.push(request);
        nowMs += applyMs;
        return 'applied';
      },
    },
    clock,
    logger: silentLogger,
    measures,
    slowApplies: new SlowApplies(100, silentLogger, measures),
  };
  const applier = new EntryApplier(options as unknown as EntryApplierOptions);
  return { own, outcomes, applier, applied, consistentIndex, wait: (ms: number) => (nowMs += ms) };
}

const put = (id: bigint, text = '') => {
  const request = PutRequest.create({ key: Buffer.from(text) });
  const data = InternalRaftRequest.encode(InternalRaftRequest.create({ id, put: request }));
  return Entry.create({ term: 1, index: 1, data });
};

it('an entry with an unsupported request stops the member instead of being skipped', () => {
  const { applier, consistentIndex } = setUp();
  // Only an id: the request itself is in a field that a later version added.
  const request = InternalRaftRequest.create({ id: 9n });
  const entry = Entry.create({ term: 1, index: 1, data: InternalRaftRequest.encode(request) });
  expect(() => applier.apply([entry])).toThrow(FatalMemberError);
  // Again, as after a restart, because the entry does not count as applied.
  expect(() => applier.apply([entry])).toThrow('log entry 1 ');
  expect(consistentIndex.index).toBe(0);
});

it('a batch is finished in the turn that changes the members, so that raft accepts the next change', () => {
  const { applier, applied } = setUp(undefined, 100);
  const change = Entry.create({ term: 1, type: EntryType.EntryConfChangeV2 });
  const entries = [put(9n), change, put(9n), put(9n), put(9n)].map((entry, i) => ({ ...entry, index: i + 1 }));
  expect(applier.apply(entries)).toBe(false);
  expect(applier.apply(entries)).toBe(true);
  expect(applied).toHaveLength(4);
});

it('entries get more time in a turn the longer they had to wait for it, up to a bound', () => {
  const { applier, applied, wait } = setUp(undefined, 2);
  const entries = Array.from({ length: 100 }, (_, i) => ({ ...put(9n), index: i + 1 }));
  const appliedAfter = (ms: number) => {
    wait(ms);
    applier.apply(entries);
    return applied.splice(0).length;
  };
  expect([1000, 0, 10, 1000].map(appliedAfter)).toEqual([1, 1, 11, 26]);
});

it('a series of slow requests is applied over several turns, each request once', () => {
  const { applier, applied } = setUp(undefined, 0.6);
  const entries = Array.from({ length: 5 }, (_, i) => ({ ...put(9n, `key${i}`), index: i + 1 }));
  expect([applier.apply(entries), applied.length]).toEqual([false, 2]);
  expect([applier.apply(entries), applied.length]).toEqual([false, 4]);
  expect([applier.apply(entries), applied.length]).toEqual([true, 5]);
});

/** One of this member's puts, waiting for its entry. */
const waiting = (id: bigint, text = ''): Write => ({
  number: 1,
  kind: 'put',
  caller: nobody,
  reads: 0,
  term: undefined,
  startedMs: 0,
  proposedTerm: 1,
  proposedAfterIndex: 0,
  listener: undefined,
  request: PutRequest.create({ key: Buffer.from(text) }),
  data: put(id, text).data,
});

it('every member applies the same request, because permissions depend on all of it', () => {
  const { applier, applied } = setUp();
  const deletion = DeleteRangeRequest.create({ key: Buffer.from('a'), prevKv: true });
  const envelope = InternalRaftRequest.create({ id: 9n, deleteRange: deletion });
  applier.apply([Entry.create({ term: 1, index: 1, data: InternalRaftRequest.encode(envelope) })]);
  expect(applied).toMatchObject([{ prevKv: true }]);
});

it('an entry without a waiting request is applied all the same', () => {
  const { applier, own, outcomes, applied } = setUp();
  own.write = waiting(9n, 'own');
  applier.apply([put(9n, 'other')]);
  expect(applied).toMatchObject([{ key: new Uint8Array(Buffer.from('other')) }]);
  expect(outcomes).toEqual([]);
  applier.apply([{ ...put(9n, 'own'), index: 2 }]);
  expect(applied[1]).toBe(own.write.request);
  expect(outcomes).toEqual(['applied']);
});

it.each([
  new StoreError('lease-not-found'),
  new StoreError('compacted'),
  new MemberError('no-space'),
  new MemberError('corrupt'),
])('what every member finds alike is an answer: $message', (error) => {
  const { applier, own, outcomes } = setUp(error);
  own.write = waiting(9n);
  applier.apply([put(9n)]);
  expect(outcomes).toEqual([error]);
});

it.each([
  new DatabaseError('corrupt', 'd/db: page 7 is damaged'),
  new StoreError('corrupt', 'revision 5/0 of the key "k" is not in it'),
])(
  'what only this member finds, as its files are damaged, stops it before it can differ from the others: $message',
  (error) => {
    const { applier, own, outcomes } = setUp(error);
    own.write = waiting(9n);
    expect(() => applier.apply([put(9n)])).toThrow(error);
    expect(outcomes).toEqual([]);
  },
);

it('a request that takes several turns is answered once, when it is complete', async () => {
  const { applier, applied, outcomes, own, consistentIndex } = setUp(undefined, 0, 3);
  own.write = waiting(9n, 'own');
  const entries = [put(9n, 'own'), { ...put(8n, 'next'), index: 2 }];
  expect([applier.apply(entries), outcomes, consistentIndex.index]).toEqual([false, [], 0]);
  expect([applier.apply(entries), outcomes, consistentIndex.index]).toEqual([false, [], 0]);
  // The member stops.
  await applier.finish();
  expect([applied.length, outcomes, consistentIndex.index]).toEqual([1, ['applied'], 1]);
});
