import { expect, it, vi } from 'vitest';
import { coldValue, damageColdValue, RepairingCluster, stoppedFollower } from '../../testdata/repairing-cluster.ts';
import type { TestMember } from '../../testdata/test-cluster.ts';
import type { MemberOptions } from '../member-options.ts';
import { SnapshotExchange } from './snapshot-exchange.ts';

/** Nobody finds damage by scrubbing, so that only a transfer can. */
class UnscrubbedCluster extends RepairingCluster {
  override optionsOf(member: TestMember): MemberOptions {
    return { ...super.optionsOf(member), scrubBytesPerSecond: 0 };
  }
}

/** A cluster with a stopped follower that needs the leader's database. */
async function withLaggard(): Promise<{ cluster: RepairingCluster; laggard: TestMember }> {
  const cluster = new UnscrubbedCluster(3, { snapshotEntries: 5, catchUpEntries: 2 });
  await cluster.start();
  await cluster.leader.put('old', '1');
  const laggard = await stoppedFollower(cluster);
  await cluster.leader.put('cold', coldValue);
  for (let at = 0; at < 20; at++) await cluster.leader.put(`filler ${at}`, 'x'.repeat(3000));
  await cluster.clock.advance(1000);
  return { cluster, laggard };
}

it('refuses a database that was damaged on the way, keeps its own, and takes the next', async () => {
  const { cluster, laggard } = await withLaggard();
  const { network } = cluster;
  const deliver = network.deliverSnapshot.bind(network);
  let refused = 0;
  const damaging = vi.spyOn(network, 'deliverSnapshot').mockImplementation(async (from, message, body) => {
    async function* chunks() {
      for await (const chunk of body.chunks) {
        const bytes = Buffer.from(chunk);
        for (let at = bytes.indexOf('cold value'); at >= 0; at = bytes.indexOf('cold value', at)) bytes[at] = 0;
        yield bytes;
      }
    }
    await deliver(from, message, { ...body, chunks: chunks() });
    refused++;
  });
  await laggard.start();
  await cluster.clock.runUntil(() => refused === 2, 10_000);
  expect(laggard.end).toBeUndefined();
  expect([laggard.peek('old'), laggard.peek('cold')]).toEqual(['1', undefined]);
  expect(laggard.disk.paths().filter((path) => path.endsWith('.snap.db'))).toEqual([]);

  damaging.mockRestore();
  expect(await cluster.hashes()).toHaveLength(1);
  expect(laggard.peek('cold')).toBe(coldValue);
  expect(laggard.starts).toBe(2);
});

it('says why a transfer failed, although a purge has removed its file first', async () => {
  const { cluster, laggard } = await withLaggard();
  const remove = laggard.disk.remove.bind(laggard.disk);
  vi.spyOn(laggard.disk, 'remove').mockImplementation(async (path) => {
    if (path.endsWith('.snap.db')) await remove(path);
    await remove(path);
  });
  using receive = vi.spyOn(SnapshotExchange.prototype, 'receive');
  damageColdValue(cluster.leader);
  await laggard.start();
  await cluster.clock.runUntil(() => receive.mock.settledResults[0]?.type === 'rejected', 10_000);
  expect(String(receive.mock.settledResults[0]?.value)).toContain('failed its check');
});

it.each([
  ['checks', undefined, 2],
  ['is etcd', 'etcd', 1],
] as const)('a leader finds its damage when it sends its database to a member that %s', async (_, kinds, attempts) => {
  const { cluster, laggard } = await withLaggard();
  const { leader, network } = cluster;
  if (kinds) network.entryKinds.set(laggard.id, kinds);
  const sent = vi.spyOn(network, 'deliverSnapshot');
  damageColdValue(leader);
  await laggard.start();
  await cluster.clock.runUntil(() => leader.member.state.damage.found !== undefined, 10_000);
  expect(sent).toHaveBeenCalledTimes(attempts);
  await cluster.restartDamaged(leader);
  expect(await cluster.hashes()).toHaveLength(1);
  expect(laggard.end).toBeUndefined();
  expect(laggard.peek('cold')).toBe(coldValue);
});
