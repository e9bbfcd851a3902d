import { expect, it } from 'vitest';
import { judge, type Opinion } from './hash-comparison.ts';

/** Members from 1 on: a letter is a hash, `<` a copy, `!` outvoted, `-` silent. */
function verdictOn(members: string, learners = 0) {
  const texts = members.split(' ');
  const opinions = texts.flatMap((text, at): Opinion[] => {
    const provenance = { isCopy: text.includes('<'), isOutvoted: text.includes('!') };
    const opinion = { memberId: BigInt(at + 1), hash: text.charCodeAt(0), ...provenance };
    return text === '-' ? [] : [opinion];
  });
  const voterIds = texts.slice(0, texts.length - learners).map((_, at) => BigInt(at + 1));
  return judge(opinions, voterIds);
}

it.each([
  ['a a a', []],
  ['a - -', []],
  ['a b a', [2n]],
  ['a b b', [1n]],
  ['a b -', [0n]],
  ['a b', [0n]],
  ['a b c', [0n]],
  ['a a b b', [0n]],
  ['a a a b c', [4n, 5n]],
  ['a a! b', [0n]],
  ['a< a b', [0n]],
  ['a< a< b', [0n]],
  ['a< a b<', [0n]],
  ['a< a a< b b', [0n]],
  ['a< a a b b', [4n, 5n]],
])('among %s, the suspects are %s', (members, suspectIds) => {
  expect(verdictOn(members).suspectIds).toEqual(suspectIds);
});

it('a learner does not count for a majority, but can be outvoted', () => {
  expect(verdictOn('a b - a', 1).suspectIds).toEqual([0n]);
  expect(verdictOn('a< a b a', 1).suspectIds).toEqual([0n]);
  expect(verdictOn('a a - b', 1).suspectIds).toEqual([4n]);
});

it.each([
  ['a< a -', false],
  ['a< - a', false],
  ['a< a a', true],
  ['a< a a - -', true],
  ['a< - a - -', false],
  ['a< a< a', true],
  ['a< a', true],
  ['a< - a<', false],
  ['a< - a!', false],
])('among %s, whether the first is confirmed is %s', (members, isConfirmed) => {
  expect(verdictOn(members).independentIds.includes(1n)).toBe(isConfirmed);
});
