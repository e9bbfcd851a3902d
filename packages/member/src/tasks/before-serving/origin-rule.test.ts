import { expect, it } from 'vitest';
import { type Rival, type Standing, yieldsTo } from './origin-rule.ts';

function every<T extends object>(flags: readonly (keyof T)[]): T[] {
  const kinds = ['empty', 'restored', 'forced', undefined].map((kind) => ({ kind }) as T);
  return flags.reduce(
    (all, flag) => all.flatMap((each) => [true, false].map((on) => ({ ...each, [flag]: on }))),
    kinds,
  );
}

const members = every<Standing>(['isFresh', 'isBlank', 'isAlone', 'wasAlwaysAlone', 'isClusterServing']);
const rivals = every<Rival>(['listsMember', 'hasSameClusterId', 'hasSameOrigin', 'isBlank', 'hasQuorum']);

function outcomes(isMember: (member: Standing) => boolean, isRival: (rival: Rival) => boolean) {
  return new Set(members.filter(isMember).flatMap((each) => rivals.filter(isRival).map((it) => yieldsTo(each, it))));
}

it('data never yields to emptiness', () => {
  const isEmpty = ({ kind, isBlank }: Rival) => kind === 'empty' && isBlank;
  expect(outcomes(({ isBlank }) => !isBlank, isEmpty)).toEqual(new Set([undefined]));
});

it('a cluster of several members that serves data is never stopped by another origin', () => {
  const serves = (member: Standing) =>
    member.isClusterServing && !member.isBlank && !member.isAlone && !member.wasAlwaysAlone;
  expect(outcomes(serves, ({ hasSameOrigin }) => !hasSameOrigin)).toEqual(new Set([undefined]));
});

it('a member that has never served does not begin to beside a quorum with data', () => {
  const isWaiting = ({ isFresh, isClusterServing }: Standing) => isFresh && !isClusterServing;
  expect(outcomes(isWaiting, ({ hasQuorum, isBlank }) => hasQuorum && !isBlank)).not.toContain(undefined);
});

it('a member that has served waits for a rival without a quorum to go away', () => {
  const hasServed = ({ isFresh, kind }: Standing) => !isFresh && kind !== 'empty';
  expect(outcomes(hasServed, ({ hasQuorum }) => !hasQuorum)).toEqual(new Set([undefined]));
});
