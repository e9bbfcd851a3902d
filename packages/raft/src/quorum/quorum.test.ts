import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { jointIndex, jointVote, majorityIndex, majorityOf, majorityVote } from './quorum.ts';

const ids = fc.uniqueArray(fc.bigInt({ min: 1n, max: 9n }), { maxLength: 7 });
const indexes = fc.dictionary(fc.constantFrom(...'123456789'), fc.nat({ max: 6 }));
const votes = fc.dictionary(fc.constantFrom(...'123456789'), fc.boolean());

function asMap<T>(record: Record<string, T>): Map<bigint, T> {
  return new Map(Object.entries(record).map(([id, value]) => [BigInt(id), value]));
}

/** Every majority of the voters, found by trying all subsets. */
function majorities(voters: readonly bigint[]): bigint[][] {
  const found: bigint[][] = [];
  for (let mask = 0; mask < 1 << voters.length; mask++) {
    const some = voters.filter((_, at) => mask & (1 << at));
    if (some.length * 2 > voters.length) found.push(some);
  }
  return found;
}

/** An index is committed once every member of some majority has reached it, in each half of the configuration. */
function bruteForceIndex(halves: readonly (readonly bigint[])[], indexOf: (id: bigint) => number): number {
  const reaches = (index: number) =>
    halves.every(
      (voters) => voters.length === 0 || majorities(voters).some((some) => some.every((id) => indexOf(id) >= index)),
    );
  if (halves.every((voters) => voters.length === 0)) return Number.POSITIVE_INFINITY;
  let index = 0;
  while (index < 7 && reaches(index + 1)) index++;
  return index;
}

/** An election is decided when the missing votes can no longer change the result. */
function bruteForceVote(halves: readonly (readonly bigint[])[], cast: ReadonlyMap<bigint, boolean>): string {
  const canWin = (missing: boolean) =>
    halves.every(
      (voters) => voters.length === 0 || majorities(voters).some((some) => some.every((id) => cast.get(id) ?? missing)),
    );
  if (canWin(false)) return 'won';
  return canWin(true) ? 'pending' : 'lost';
}

describe('a quorum', () => {
  it('of an empty configuration agrees to everything', () => {
    expect(majorityIndex([], 0)).toBe(Number.POSITIVE_INFINITY);
    expect(majorityVote([], new Map())).toBe('won');
  });

  it('is more than half', () => {
    expect([1, 2, 3, 4, 5].map(majorityOf)).toEqual([1, 2, 2, 3, 3]);
    expect(majorityIndex([5, 1, 3], 3)).toBe(3);
    expect(majorityIndex([5, 1, 3, 4], 4)).toBe(3);
  });

  it('uses only the given number of indexes', () => {
    expect(majorityIndex([5, 1, 3, 9, 9], 3)).toBe(3);
  });

  it('commits the same index as brute force, joint or not', async () => {
    await fc.assert(
      fc.property(ids, ids, indexes, (voters, votersOutgoing, said) => {
        const map = asMap(said);
        const indexOf = (id: bigint) => map.get(id) ?? 0;
        const index = jointIndex({ voters, votersOutgoing }, indexOf);
        expect(index).toBe(bruteForceIndex([voters, votersOutgoing], indexOf));
        expect(jointIndex({ voters: votersOutgoing, votersOutgoing: voters }, indexOf)).toBe(index);
      }),
      { numRuns: 1_000 },
    );
  });

  it('decides elections as brute force does, joint or not', async () => {
    await fc.assert(
      fc.property(ids, ids, votes, (voters, votersOutgoing, said) => {
        const cast = asMap(said);
        const result = jointVote({ voters, votersOutgoing }, cast);
        expect(result).toBe(bruteForceVote([voters, votersOutgoing], cast));
        expect(jointVote({ voters: votersOutgoing, votersOutgoing: voters }, cast)).toBe(result);
      }),
      { numRuns: 1_000 },
    );
  });
});
