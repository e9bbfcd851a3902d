import { findRealEtcd } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { gateway } from './browser/gateway.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { Cluster } from './process/cluster.ts';
import type { MemberProcess } from './process/member-process.ts';

const etcd = findRealEtcd('etcd', '3.6');
const remark = 'missing' in etcd ? ` (not tried: ${etcd.missing})` : '';

it.each([1, 3])(`%i of our members are downgraded, replaced by etcd 3.6 and restored${remark}`, async (size) => {
  if ('missing' in etcd) return;
  await using cluster = await Cluster.start(
    Array.from({ length: size }, () => ({ flags: ['--downgrade-check-time=1s'] })),
  );
  const etcdctl = new Etcdctl('3.5', cluster.endpoints);
  await etcdctl.output(['put', 'written by', 'ours']);
  await gateway(cluster.endpoints[0] ?? '', 'maintenance/downgrade', { action: 'ENABLE', version: '3.6' });
  for (const member of cluster.members) {
    await member.log.waitFor('The server is ready to downgrade', 20_000);
    member.assertCleanLog();
  }
  for (const member of cluster.members) {
    await member.stop('SIGTERM');
    member.runAs('etcd', [etcd.path]);
    member.restart('etcd');
    await member.ready();
  }
  expect(await etcdctl.output(['get', 'written by'])).toBe('written by\nours\n');
  await etcdctl.output(['put', 'written by', 'etcd 3.6']);
  const isDowngrading = async ({ peerUrl }: MemberProcess) => (await fetch(`${peerUrl}/downgrade/enabled`)).json();
  for (const member of cluster.members) await expect.poll(() => isDowngrading(member), { timeout: 60_000 }).toBe(false);
  for (const member of cluster.members) {
    await member.bounce('SIGTERM', 'quorate');
  }
  expect(await etcdctl.output(['get', 'written by'])).toBe('written by\netcd 3.6\n');
  for (const member of cluster.members) await member.log.waitFor('holding the cluster version', 20_000);
});
