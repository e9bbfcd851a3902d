import { VirtualClock } from '@quorate/ports/simulated';
import { InternalRaftRequest, PutRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { nobody } from '../../state/auth/caller.ts';
import { MemberError } from '../../state/member-error.ts';
import { PendingWrites } from './pending-writes.ts';
import type { Write } from './write.ts';

function entryData(number: number, text: string): Uint8Array {
  const put = PutRequest.create({ key: Buffer.from(text) });
  return InternalRaftRequest.encode(InternalRaftRequest.create({ id: BigInt(number), put }));
}

function setUp() {
  let newestTerm = 0;
  const clock = new VirtualClock();
  const outcomes: string[] = [];
  const pending = new PendingWrites({
    clock,
    // The ids in these entries are numbers.
    ids: { numberOf: (low) => low },
    timeoutMs: 7000,
    bytesMax: 2 ** 27,
    timeouts: {
      errorOf: ({ number }) => Object.assign(new MemberError('timeout'), { message: `timeout of ${number}` }),
      isLost: ({ proposedTerm }) => proposedTerm < newestTerm,
    },
    onAnswered: ({ number }, succeeded, seconds) => outcomes.push(`${number} ${succeeded} after ${seconds} s`),
  });
  const add = (number: number, text: string): Write => {
    const write: Write = {
      number,
      kind: 'put',
      request: PutRequest.create(),
      caller: nobody,
      reads: 0,
      term: undefined,
      proposedTerm: number,
      proposedAfterIndex: 0,
      startedMs: clock.monotonicMs(),
      data: entryData(number, text),
      listener: {
        applied: (result: unknown) => outcomes.push(`${number}: ${result}`),
        failed: (error) => outcomes.push(`${number}: ${(error as Error).message}`),
      },
    };
    pending.add(write);
    return write;
  };
  const elect = (term: number) => {
    newestTerm = term;
  };
  return { clock, outcomes, pending, add, elect };
}

it('a write is found by its number and data, not by the number alone', () => {
  const { pending, add } = setUp();
  const write = add(1, 'a');
  expect(pending.find(write.data)).toBe(write);
  expect(pending.find(entryData(1, 'a'))).toBe(write);
  expect(pending.find(entryData(1, 'b'))).toBeUndefined();
  expect(pending.find(entryData(2, 'a'))).toBeUndefined();
});

it('a write is answered exactly once', async () => {
  const { clock, outcomes, pending, add } = setUp();
  const [first, second] = [add(1, 'a'), add(2, 'b')];
  await clock.advance(1000);
  pending.applied(first, 'done');
  await clock.advance(7000);
  pending.applied(second, 'too late');
  pending.failed(first, new Error('again'));
  expect(outcomes).toEqual(['1 true after 1 s', '1: done', '2 false after 7 s', '2: timeout of 2']);
  expect(pending.size).toBe(0);
});

it('writes that were lost with their leader are answered before their timeout', async () => {
  const { clock, outcomes, pending, add, elect } = setUp();
  for (const term of [1, 2, 3]) add(term, `${term}`);
  await clock.advance(1000);
  elect(3);
  await clock.advance(500);
  expect(outcomes.filter((outcome) => outcome.includes(':'))).toEqual(['1: timeout of 1', '2: timeout of 2']);
  expect(pending.size).toBe(1);
});

it('a member that stops answers all writes', () => {
  const { outcomes, pending, add } = setUp();
  add(1, 'a');
  add(2, 'b');
  pending.stop();
  expect(outcomes.filter((outcome) => outcome.includes(':'))).toEqual([
    '1: etcdserver: server stopped',
    '2: etcdserver: server stopped',
  ]);
});

it.each([
  ['a lost write that later ones overtake is no sign', true],
  ['writes that all wait are a sign', false],
])('%s of overload', async (_, isFlowing) => {
  const { clock, pending, add } = setUp();
  add(1, 'lost');
  for (let number = 2; number < 62; number++) {
    const write = add(number, 'later');
    await clock.advance(100);
    if (isFlowing) pending.applied(write, 'done');
  }
  expect(pending.hasRoomFor(8 * 1024 * 1024)).toBe(isFlowing);
});
