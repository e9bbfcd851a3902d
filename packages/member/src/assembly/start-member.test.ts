import { silentLogger } from '@quorate/ports';
import { expect, it, vi } from 'vitest';
import { RepairingCluster, stoppedFollower } from '../testdata/repairing-cluster.ts';
import type { Machine } from './machine.ts';
import { Member } from './member.ts';
import type { MemberSettings } from './member-settings.ts';
import { startMember } from './start-member.ts';

it('a member that fails before it compares its keys gives the cause of the failure', async () => {
  const cluster = await RepairingCluster.started(3);
  const options = cluster.optionsOf(await stoppedFollower(cluster));
  const cause = new Error('no space left on device');
  const open = Member.open.bind(Member);
  using _failing = vi.spyOn(Member, 'open').mockImplementation(async (...given) => {
    const member = await open(...given);
    member.lifecycle.fail(cause);
    return member;
  });
  const network = { ...options, peers: { view: async () => 'founding' }, async drainClients() {}, async close() {} };
  const settings = { ...options, initialCorruptCheck: true, peerUrls: [], initialCluster: { members: new Map() } };
  const machine = { ...options, log: { named: () => silentLogger }, openNetwork: async () => network };
  const { signal } = new AbortController();
  const starting = startMember(settings as unknown as MemberSettings, machine as unknown as Machine, undefined, signal);
  await expect(cluster.finish(starting)).rejects.toBe(cause);
});
