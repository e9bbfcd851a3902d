import { clusterMember } from '@quorate/snapshot';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { expect, it } from 'vitest';
import { readInitialCluster } from '../config/initial-cluster.ts';
import { reportQuorum } from './report-quorum.ts';

function warnings(members: readonly ClusterMember[], reachable: readonly bigint[]): unknown[] {
  const seen: unknown[] = [];
  const logger = { debug() {}, info() {}, warn: (_: string, fields: unknown) => seen.push(fields), error() {} };
  const view = {
    localId: 1n,
    members: () => members,
    isReachable: (id: bigint) => reachable.includes(id),
    onLeaderLost: (listener: () => void) => listener(),
    initialCluster: readInitialCluster('c=http://h3:1'),
  };
  reportQuorum(view, logger);
  return seen;
}

const member = (id: bigint, name: string, isLearner = false) =>
  clusterMember({ id, name, isLearner, peerUrls: [`http://h${id}:1`], clientUrls: [] });

it('names the members without which there is no quorum', () => {
  const three = [member(1n, 'a'), member(2n, 'b'), member(3n, '')];
  expect(warnings(three, [])).toEqual([{ members: 3, 'missing-members': ['b', 'c'], 'members-needed': 1 }]);
  expect(warnings(three, [2n])).toEqual([]);
  expect(warnings([member(1n, 'a'), member(2n, 'b', true)], [])).toEqual([]);
});
