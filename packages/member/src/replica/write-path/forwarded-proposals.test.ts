import { VirtualClock } from '@quorate/ports/simulated';
import { Entry, RaftMessage } from '@quorate/protocol';
import { RaftError, type RawNode } from '@quorate/raft';
import { expect, it } from 'vitest';
import { ForwardedProposals } from './forwarded-proposals.ts';

function setUp() {
  const clock = new VirtualClock();
  const forwarded = new ForwardedProposals({ clock, electionMs: 1_000 });
  const stepped: string[] = [];
  const add = (sender: number, ...numbers: number[]) => {
    for (const index of numbers)
      forwarded.add(RaftMessage.create({ logTerm: sender, index, entries: [Entry.create()] }));
  };
  /** Raft refuses proposals once it has `countMax` in all. */
  const flush = (countMax = Number.POSITIVE_INFINITY) => {
    const step = ({ logTerm, index }: RaftMessage) => {
      if (stepped.length >= countMax) throw new RaftError('PROPOSAL_DROPPED');
      stepped.push(`${logTerm}.${index}`);
    };
    forwarded.flush({ step } as unknown as RawNode);
    return stepped.join(' ');
  };
  return { clock, add, flush };
}

it('when raft refuses a proposal, those before it are not handed over again, and the others wait', () => {
  const { add, flush } = setUp();
  add(7, 1, 2, 3);
  expect(flush(1)).toBe('7.1');
  expect(flush()).toBe('7.1 7.2 7.3');
  expect(flush()).toBe('7.1 7.2 7.3');
});

it('a message that arrives twice counts once, unless it has no number', () => {
  const { add, flush } = setUp();
  add(7, 2, 1, 2, 1);
  add(8, 1);
  add(0, 0, 0);
  expect(flush()).toBe('7.2 7.1 8.1 0.0 0.0');
});

it('a proposal waits no longer than three election timeouts', async () => {
  const { clock, add, flush } = setUp();
  add(7, 1);
  await clock.advance(3_001);
  add(7, 2);
  flush(0);
  expect(flush()).toBe('7.2');
});
