import { SeededRandom } from '@quorate/ports/simulated';
import { PutRequest } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import {
  coldValue,
  damageColdValue,
  filesOf,
  RepairingCluster,
  stoppedFollower,
} from '../../testdata/repairing-cluster.ts';
import type { TestMember } from '../../testdata/test-cluster.ts';

/** Each stops a member, and lets the others get to another position than its log. */
const situations: Record<string, (cluster: RepairingCluster) => Promise<TestMember>> = {
  'is at the end of its log': stoppedFollower,
  'is ahead of its log, in a later term': async (cluster) => {
    const victim = await stoppedFollower(cluster);
    await cluster.finish(cluster.leader.member.moveLeader((cluster.followers[0] as TestMember).id));
    await cluster.leader.put('later', '1');
    return victim;
  },
  'contradicts the uncommitted end of its log': async (cluster) => {
    const victim = cluster.leader;
    cluster.network.isolate(victim.id);
    const lost = PutRequest.create({ key: Buffer.from('lost') });
    for (let at = 0; at < 10; at++) victim.member.propose('put', lost, PutRequest.encode(lost)).catch(() => {});
    await cluster.clock.advance(5000);
    await victim.stop();
    cluster.network.heal();
    await cluster.leader.put('later', '1');
    return victim;
  },
};

describe.each(Object.entries(situations))("if the other members' database %s", (_name, prepare) => {
  it('the member repairs itself, whichever disk operation a power cut interrupts', async () => {
    const cluster = await RepairingCluster.started(3);
    const victim = await prepare(cluster);
    await cluster.clock.advance(500);
    damageColdValue(victim);
    const { disk } = victim;
    const files = filesOf(disk);
    const { appliedIndex, state } = cluster.leader.member;
    for (let step = 1, wasCut = true; wasCut; step++) {
      await disk.removeTree('/data');
      for (const [path, content] of files) disk.place(path, content);
      disk.settle();
      let left = step;
      disk.faults = ({ kind }) =>
        ['read', 'open', 'lock'].includes(kind) || --left !== 0 ? undefined : { kind: 'power-cut-after' };
      // It is cut off, so that the others stay where they are.
      cluster.network.isolate(victim.id);
      await victim.start().catch(() => {});
      wasCut = left <= 0;
      disk.faults = undefined;
      cluster.network.detach(victim.id);
      if (victim.isRunning) await victim.stop().catch(() => {});
      disk.crash(step % 2 === 0 ? 'none' : 'some', new SeededRandom(step));
      await victim.start();
      const { member } = victim;
      expect([member.appliedIndex, member.state.store.revision], `step ${step}`).toEqual([
        appliedIndex,
        state.store.revision,
      ]);
      expect(member.recentRepairs).toBe(1);
      if (wasCut) await victim.stop();
    }
    cluster.network.heal();
    await cluster.clock.advance(3000);
    await victim.put('after', '1');
    expect(await cluster.hashes()).toHaveLength(1);
    expect([await victim.get('cold'), await victim.get('lost')]).toEqual([coldValue, undefined]);
  });
});
