import { silentLogger } from '@quorate/ports';
import { expect, it, vi } from 'vitest';
import { damageColdValue, RepairingCluster, stoppedFollower } from '../testdata/repairing-cluster.ts';
import type { Peers } from './machine.ts';
import { openMember, type Start } from './open-member.ts';

/** How long a member with a damaged database lets the others hash their keys, in milliseconds. */
async function donorHashMs(quotaBytes: number): Promise<number | undefined> {
  const cluster = await RepairingCluster.started(3);
  const victim = await stoppedFollower(cluster);
  damageColdValue(victim);
  const options = cluster.optionsOf(victim);
  const hashOf = vi.fn<Peers['hashOf']>(async () => ({ hash: 1, compactRevision: -1, revision: 10 }));
  const start = {
    settings: { ...options, quotaBytes, peerUrls: [], initialCluster: { members: new Map() } },
    machine: { ...options, log: { named: () => silentLogger }, freeBytes: async () => Number.POSITIVE_INFINITY },
    network: { ...options, peers: { ...options.repair, view: async () => 'founding', hashOf } },
    sharing: options.sharing,
    signal: options.signal,
  };
  const { member } = await cluster.finish(openMember(start as unknown as Start));
  await cluster.finish(member.stop());
  return hashOf.mock.lastCall?.[3];
}

it.each([
  [20 * 2 ** 30, 45],
  [2 * 2 ** 30, 13],
  [Number.POSITIVE_INFINITY, 124],
])('with a quota of %d bytes, a repair gives the others %d minutes for their hash', async (quotaBytes, minutes) => {
  expect(Math.floor(((await donorHashMs(quotaBytes)) ?? 0) / 60_000)).toBe(minutes);
});
