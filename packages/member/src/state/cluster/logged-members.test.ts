import { ConfChange, ConfChangeType, ConfState, Entry, EntryType } from '@quorate/protocol';
import { encodeMember } from '@quorate/snapshot/cluster';
import { expect, it } from 'vitest';
import { additionOf, promotionOf, removalOf } from '../../replica/membership/membership-requests.ts';
import { memberOf } from '../../testdata/test-cluster.ts';
import { loggedMembers } from './logged-members.ts';

const learner = { ...memberOf(2n), isLearner: true };
/** As etcd writes it: without the role. */
const update = {
  type: ConfChangeType.ConfChangeUpdateNode,
  nodeId: 2n,
  context: Buffer.from(encodeMember(memberOf(2n))),
};

function pastOf(...changes: Partial<ConfChange>[]) {
  const entries = [additionOf(memberOf(1n)), additionOf(learner), ...changes].map((change) =>
    Entry.create({ type: EntryType.EntryConfChange, data: ConfChange.encode(ConfChange.create(change)) }),
  );
  return { confState: ConfState.create(), listed: { members: [], removedIds: [] }, entries };
}

it('the promotion of an updated learner was refused by etcd 3.5, and so was the removal of the last voter', () => {
  const confState = ConfState.create({ voters: [1n], learners: [2n] });
  const stored = { members: [memberOf(1n), memberOf(2n)], removedIds: [], confState, isBucketInForce: false };
  expect(loggedMembers(pastOf(update, promotionOf(2n), removalOf(1n)), stored).members).toEqual([
    memberOf(1n),
    learner,
  ]);
});

it('later releases have accepted both', () => {
  const stored = { members: [memberOf(2n)], removedIds: [1n], confState: ConfState.create({ voters: [2n] }) };
  expect(loggedMembers(pastOf(update, promotionOf(2n), removalOf(1n)), { ...stored, isBucketInForce: true })).toEqual({
    members: [memberOf(2n)],
    removedIds: [1n],
    misfiled: new Map([[2n, 'promotion-refused']]),
  });
});

it('an addition of which the database has not heard was refused', () => {
  const confState = ConfState.create({ voters: [1n], learners: [2n] });
  const stored = { members: [memberOf(1n), learner], removedIds: [], confState, isBucketInForce: true };
  const tooMany = additionOf({ ...memberOf(3n), isLearner: true });
  expect(loggedMembers(pastOf(tooMany), stored).members).toEqual(stored.members);
});
