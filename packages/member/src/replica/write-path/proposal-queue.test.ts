import { PutRequest } from '@quorate/protocol';
import { type BasicStatus, none, RaftError, type RawNode } from '@quorate/raft';
import { expect, it } from 'vitest';
import { nobody } from '../../state/auth/caller.ts';
import { ProposalQueue } from './proposal-queue.ts';
import type { Write } from './write.ts';

const listener = { applied() {}, failed() {} };

function write(text: string, term?: number): Write {
  const request = PutRequest.create();
  return {
    number: 1,
    kind: 'put',
    request,
    caller: nobody,
    reads: 0,
    term,
    startedMs: 0,
    proposedTerm: 0,
    proposedAfterIndex: 0,
    listener,
    data: Buffer.from(text),
  };
}

/** A queue, and a node whose role, term and leader the test sets. */
function setUp() {
  const proposed: string[] = [];
  const tooLate: string[] = [];
  const office = { role: 'leader' as BasicStatus['role'], leaderId: 1n, term: 3, takes: true };
  const node = {
    basicStatus: () => ({ ...office, hardState: { term: office.term } }),
    proposeBatch: (batch: Uint8Array[]) => {
      if (!office.takes) throw new RaftError('PROPOSAL_DROPPED', 'leadership is being handed over');
      proposed.push(...batch.map(String));
    },
  } as unknown as RawNode;
  const fence = { settle: () => [], propose: (to: RawNode, batch: readonly Uint8Array[]) => to.proposeBatch(batch) };
  const queue = new ProposalQueue(fence, (late) => {
    tooLate.push(String(late.data));
    late.listener = undefined;
  });
  return { queue, node, office, proposed, tooLate };
}

it('writes for one term’s leader are proposed only in that term, in order with the others', () => {
  const { queue, node, proposed, tooLate } = setUp();
  queue.add(write('a'));
  queue.add(write('b', 3));
  queue.add(write('c'));
  queue.flush(node);
  expect(proposed).toEqual(['a', 'b', 'c']);
  expect(tooLate).toEqual([]);
  expect(queue.length).toBe(0);
});

it.each([
  { now: 'another leads in the same term', role: 'follower' as const, term: 3 },
  { now: 'another leads in a later term', role: 'follower' as const, term: 4 },
  { now: 'it leads again, in a later term', role: 'leader' as const, term: 5 },
])('$now: what was only for the leader of the earlier term is passed on to nobody', ({ role, term }) => {
  const { queue, node, office, proposed, tooLate } = setUp();
  queue.add(write('a'));
  queue.add(write('b', 3));
  Object.assign(office, { role, term, leaderId: 2n });
  queue.flush(node);
  expect(proposed).toEqual(['a']);
  expect(tooLate).toEqual(['b']);
  queue.flush(node);
  expect(tooLate).toEqual(['b']);
});

it('writes that raft dropped during a leadership transfer are checked again before a retry', () => {
  const { queue, node, office, proposed, tooLate } = setUp();
  queue.add(write('a', 3));
  office.takes = false;
  queue.flush(node);
  expect(queue.length).toBe(1);
  Object.assign(office, { takes: true, role: 'follower', term: 4, leaderId: 2n });
  queue.flush(node);
  expect(proposed).toEqual([]);
  expect(tooLate).toEqual(['a']);
});

it('without a leader, the queue holds only unanswered writes', () => {
  const { queue, node, proposed } = setUp();
  const leaderless = { ...node, basicStatus: () => ({ leaderId: none }) } as unknown as RawNode;
  const writes = ['a', 'b', 'c'].map((text) => write(text));
  for (const each of writes) queue.add(each);
  if (writes[0]) writes[0].listener = undefined;
  queue.flush(leaderless);
  expect(queue.length).toBe(2);
  queue.flush(node);
  expect(proposed).toEqual(['b', 'c']);
  expect([queue.length, ...writes.map(({ proposedTerm }) => proposedTerm)]).toEqual([0, 0, 3, 3]);
});
