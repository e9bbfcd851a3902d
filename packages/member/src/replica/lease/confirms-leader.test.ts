import { expect, it } from 'vitest';
import { confirmsLeader } from './confirms-leader.ts';

const leader = { id: 1n, role: 'leader', term: 5, committedIndex: 9, termAt: () => 5 } as const;
const follower = { memberId: 2n, term: 5 };
const members = (kinds: string) => [...kinds].map((kind, at) => ({ id: BigInt(at + 1), isLearner: kind === 'l' }));

it.each([
  ['vv', true],
  ['vvv', true],
  ['vvvl', true],
  ['vlv', false],
  ['vvvv', false],
  ['vvvvv', false],
])('among the voters and learners %s, the question of the second confirms the first: %s', (kinds, expected) => {
  expect(confirmsLeader(follower, leader, members(kinds))).toBe(expected);
});

it('no question confirms a leader of another term, or one that has not committed an entry', () => {
  const three = members('vvv');
  expect(confirmsLeader({ memberId: 2n, term: 6 }, leader, three)).toBe(false);
  expect(confirmsLeader({ memberId: 1n, term: 5 }, leader, three)).toBe(false);
  expect(confirmsLeader({ memberId: 9n, term: 5 }, leader, three)).toBe(false);
  expect(confirmsLeader(follower, { ...leader, role: 'follower' }, three)).toBe(false);
  expect(confirmsLeader(follower, { ...leader, termAt: () => 4 }, three)).toBe(false);
});
