import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { clusterMember } from '@quorate/snapshot';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { expect, it } from 'vitest';
import { Membership } from '../../state/cluster/membership.ts';
import { MembershipRequests, type MembershipRequestsOptions } from './membership-requests.ts';

const member = (id: bigint): ClusterMember =>
  clusterMember({ id, peerUrls: [`http://h${id}:2380`], name: `m${id}`, clientUrls: [] });

interface Situation {
  readonly strictReconfigCheck?: boolean;
  readonly members?: number;
  /** Unreachable members. */
  readonly down?: readonly bigint[];
  /** Members that have been reachable for only a second. */
  readonly back?: readonly bigint[];
}

/** Requests sent to member 1 of a cluster, by default of three healthy members. Proposed changes are recorded. */
function requestsAt({ strictReconfigCheck = true, members = 3, down = [], back = [] }: Situation) {
  const proposed: bigint[] = [];
  const membership = new Membership(1);
  membership.restore(
    Array.from({ length: members }, (_, index) => member(BigInt(index + 1))),
    [],
  );
  const requests = new MembershipRequests({
    memberId: 1n,
    membership,
    transport: { activeSinceMs: (id: bigint) => (down.includes(id) ? undefined : back.includes(id) ? -1000 : -10_000) },
    clock: new VirtualClock(),
    logger: silentLogger,
    strictReconfigCheck,
    support: { learnersMax: 1 },
    barrier: async () => {},
    propose: async ({ nodeId }: { nodeId: bigint }) => {
      proposed.push(nodeId);
      return [];
    },
  } as unknown as MembershipRequestsOptions);
  return { requests, proposed };
}

it.each([true, false])(
  'whether a member is there is for the log to say, not for a member that may lag behind (strict: %s)',
  async (strict) => {
    const { requests, proposed } = requestsAt({ strictReconfigCheck: strict });
    await requests.remove(4n);
    await requests.update(5n, ['http://h5:2380']);
    await requests.add(member(2n));
    expect(proposed).toEqual([4n, 5n, 2n]);
  },
);

it.each([
  { members: 1, down: 0, isAllowed: true },
  { members: 2, down: 0, isAllowed: true },
  { members: 2, down: 1, isAllowed: false },
  { members: 3, down: 0, isAllowed: true },
  { members: 3, down: 1, isAllowed: false },
  { members: 4, down: 1, isAllowed: true },
  { members: 4, down: 2, isAllowed: false },
  { members: 5, down: 1, isAllowed: true },
  { members: 5, down: 2, isAllowed: false },
])('a member can be added while $down of $members are down: $isAllowed', async ({ members, down, isAllowed }) => {
  const away = [5n, 4n, 3n, 2n].filter((id) => id <= members).slice(0, down);
  for (const isLearner of [true, false]) {
    for (const situation of [
      { members, down: away },
      { members, back: away },
    ]) {
      const { requests } = requestsAt(situation);
      const adding = requests.add({ ...member(9n), isLearner });
      if (isAllowed) await expect(adding).resolves.toEqual([]);
      else await expect(adding).rejects.toMatchObject({ code: 'unhealthy' });
    }
  }
});

it('a voter that is down can be removed; one that is up only if the others keep a quorum of connected members', async () => {
  await expect(requestsAt({ down: [3n] }).requests.remove(3n)).resolves.toEqual([]);
  await expect(requestsAt({ down: [3n] }).requests.remove(2n)).rejects.toMatchObject({ code: 'unhealthy' });
  await expect(requestsAt({ down: [3n] }).requests.remove(1n)).rejects.toMatchObject({ code: 'unhealthy' });
  await expect(requestsAt({}).requests.remove(1n)).resolves.toEqual([]);
  await expect(requestsAt({ members: 5, down: [5n] }).requests.remove(2n)).resolves.toEqual([]);
});
