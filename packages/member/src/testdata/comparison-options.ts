import { silentLogger } from '@quorate/ports';
import type { CorruptionChecksOptions } from '../tasks/comparison/corruption-checks.ts';
import type { TestCluster } from './test-cluster.ts';

/** The options of a member whose peers all respond, but only hash all their keys and list their members. */
export function comparisonOptions(cluster: TestCluster): CorruptionChecksOptions {
  return {
    clock: cluster.clock,
    logger: silentLogger,
    hashOf: async (urls, revision) => cluster.at(urls, false).hashForPeer(revision),
    responds: async () => true,
    ranges: { canRespond: () => false, hashOf: () => Promise.reject(new Error('this member hashes no ranges')) },
    states: {
      logger: silentLogger,
      isReachable: () => true,
      viewOf: async (urls) => ({ members: cluster.at(urls, false).state.membership.list() }),
      async catchUp() {},
    },
  };
}
