import { silentLogger } from '@quorate/ports';
import { ConfChange } from '@quorate/protocol';
import { clusterMember } from '@quorate/snapshot';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { expect, it } from 'vitest';
import { Membership, membershipChangeOf } from '../../state/cluster/membership.ts';
import { isMarkedForPromotion } from '../../state/cluster/successor.ts';
import { MemberError } from '../../state/member-error.ts';
import { Replacements, type ReplacementsOptions, refusalOf } from './replacements.ts';

const member = (id: bigint, isLearner = false) =>
  clusterMember({ id, isLearner, name: `m${id}`, peerUrls: [`http://m${id}:2380`], clientUrls: ['http://m:2379'] });

/** Member 1 of a cluster in which the members `down` cannot be reached. */
function cluster(
  members: readonly ClusterMember[],
  down: readonly bigint[],
  learnersMax = 1,
  changes: Partial<ReplacementsOptions> = {},
) {
  const membership = new Membership(learnersMax);
  membership.restore(members, []);
  const replacements = new Replacements({
    memberId: 1n,
    membership,
    learnersMax,
    logger: silentLogger,
    barrier: async () => {},
    isReachable: (id) => !down.includes(id),
    isDamaged: () => false,
    isCorrupt: () => false,
    mayBeRight: () => false,
    possibleEtcds35: () => [],
    countConnected: (some) => some.filter(({ id }) => !down.includes(id)).length,
    propose: async (proposed) => {
      const change = membershipChangeOf(ConfChange.create(proposed));
      membership.validate(change);
      membership.apply(change);
      return membership.list();
    },
    ...changes,
  });
  return { membership, replacements };
}

const voters = (count: number) => Array.from({ length: count }, (_, at) => member(BigInt(at + 1)));

it('replaces a member once, however often that is asked for', async () => {
  const { membership, replacements } = cluster(voters(3), [3n]);
  const [first, second] = await Promise.all([replacements.replace(member(3n)), replacements.replace(member(3n))]);
  expect([second, await replacements.replace(member(3n))]).toEqual([first, first]);
  expect(membership.list()).toEqual([...voters(2), { ...member(first.id, true), ...first, name: 'm3' }]);
  expect(isMarkedForPromotion(first.id)).toBe(true);
});

it('the successor of a plain learner stays a learner', async () => {
  const { replacements } = cluster([...voters(3), member(4n, true)], [4n]);
  expect(isMarkedForPromotion((await replacements.replace(member(4n, true))).id)).toBe(false);
});

it('replaces one member at a time, even with room for more learners', async () => {
  const { membership, replacements } = cluster(voters(5), [4n, 5n], 2);
  const first = replacements.replace(member(4n));
  await expect(replacements.replace(member(5n))).rejects.toThrow('one at a time: member m4');
  await first;
  await expect(replacements.replace(member(5n))).rejects.toThrow('one at a time: member m4');
  expect(membership.removedIds()).toEqual([4n]);
});

it.each([
  ['is running', voters(3), [], member(3n)],
  ['is running', voters(3), [1n], member(1n)],
  ['no quorum', voters(5), [3n, 4n, 5n], member(3n)],
  ['--max-learners', [...voters(3), member(4n, true)], [3n], member(3n)],
  ['Peer URLs already exists', voters(3), [3n], { ...member(2n), id: 3n }],
  ['member not found', voters(3), [9n], member(9n)],
])('removes nobody if the answer is "%s"', async (reason, members, down, lost) => {
  const { membership, replacements } = cluster(members, down);
  await expect(replacements.replace(lost)).rejects.toThrow(reason);
  expect(membership.list()).toEqual(members);
});

it('a learner gets no vote by claiming that it had one', async () => {
  const { replacements } = cluster([...voters(3), member(4n, true)], [4n]);
  expect(isMarkedForPromotion((await replacements.replace(member(4n))).id)).toBe(false);
});

it.each([
  ['damaged database', { isDamaged: () => true }],
  ['CORRUPT', { isCorrupt: (id: bigint) => id === 0n }],
  ['CORRUPT', { isCorrupt: (id: bigint) => id === 2n }],
])('removes nobody while the others are not intact: %s', async (reason, changes) => {
  const { membership, replacements } = cluster(voters(3), [3n], 1, changes);
  const refusal = await replacements.replace(member(3n)).catch(refusalOf);
  expect(refusal).toEqual({ isFinal: false, reason: expect.stringContaining(reason) });
  expect(membership.list()).toEqual(voters(3));
});

it('replaces the member for which the alarm CORRUPT is raised', async () => {
  const isThird = (id: bigint) => id === 3n;
  const { membership, replacements } = cluster(voters(3), [3n], 1, { isCorrupt: isThird, mayBeRight: isThird });
  await replacements.replace(member(3n));
  expect(membership.removedIds()).toEqual([3n]);
});

it('a failure after the removal is no refusal', async () => {
  const { replacements } = cluster(voters(3), [3n], 1, {
    propose: async ({ nodeId }) => (nodeId === 3n ? [] : Promise.reject(new MemberError('too-many-learners'))),
  });
  expect(await replacements.replace(member(3n)).catch(refusalOf)).toBeUndefined();
});

it('adds nobody without a predecessor while a voter is unreachable', () => {
  expect(() => cluster(voters(5), [4n]).replacements.requireAllVoters()).toThrow('member m4 is unreachable');
  expect(() => cluster(voters(5), []).replacements.requireAllVoters()).not.toThrow();
});

it('beside a learner, only a possible etcd 3.5 that stays stands in the way', async () => {
  const members = [...voters(5), member(6n, true)];
  const absent = [member(4n), member(5n)];
  const { membership, replacements } = cluster(members, [4n, 5n], 2, { possibleEtcds35: () => absent });
  await expect(replacements.replace(member(5n))).rejects.toThrow('member m4 may run etcd 3.5');
  expect(membership.list()).toEqual(members);
  absent.shift();
  expect(await replacements.replace(member(5n))).toEqual(membership.list().find(({ name }) => name === 'm5'));
});
