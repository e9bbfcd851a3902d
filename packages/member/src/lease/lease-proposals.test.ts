import { expect, it, vi } from 'vitest';
import type { MemberOptions } from '../member-options.ts';
import { TestCluster } from '../testdata/test-cluster.ts';

/** What etcd would renew the lease to, if it started on each member's files. */
const storedTtls = ({ followers }: TestCluster) =>
  followers.map(({ member }) => member.state.lessor.lookup(1n)?.remainingTtl);

async function withOldLease(options: Partial<MemberOptions>) {
  const cluster = new TestCluster(3, options);
  await cluster.start();
  await cluster.leader.grant(1n, 320);
  await cluster.clock.advance(302_000);
  return cluster;
}

it('without the gate, no checkpoint is left that etcd would shorten a lease to', async () => {
  expect(storedTtls(await withOldLease({}))).toEqual([320, 320]);
});

it('a leader without the gate gives the full time, and cancels the checkpoints that it finds', async () => {
  const options: { leaseCheckpointSeconds?: number } = { leaseCheckpointSeconds: 300 };
  const cluster = await withOldLease(options);
  expect(storedTtls(cluster)).toEqual([20, 20]);
  for (const machine of cluster.members) await machine.stop();
  delete options.leaseCheckpointSeconds;
  await cluster.start();
  await cluster.clock.advance(1_000);
  expect(storedTtls(cluster)).toEqual([320, 320]);
  expect(cluster.leader.member.state.lessor.lookup(1n)?.remainingTtl).toBeGreaterThan(300);
});

it('with the gate, checkpoints are cancelled when a member turns out to run etcd', async () => {
  const cluster = new TestCluster(3, { leaseCheckpointSeconds: 10 });
  let kinds: 'etcd' | Set<string> = new Set();
  const transport = cluster.network.transport.bind(cluster.network);
  vi.spyOn(cluster.network, 'transport').mockImplementation((id) =>
    Object.assign(transport(id), { entryKindsOf: () => kinds }),
  );
  await cluster.start();
  await cluster.leader.grant(1n, 320);
  await cluster.clock.advance(11_000);
  expect(storedTtls(cluster)).toEqual([310, 310]);
  kinds = 'etcd';
  for (const ms of [1_000, 30_000]) {
    await cluster.clock.advance(ms);
    expect(storedTtls(cluster)).toEqual([320, 320]);
  }
});
