import { serverProgram } from '@quorate/e2e';
import { services } from '@quorate/protocol';
import { findRealEtcd } from '@quorate/real-etcd';
import { it } from 'vitest';
import { checkAgreement } from './histories/check-agreement.ts';
import { checkMinority } from './histories/check-quorums.ts';
import { Cluster } from './histories/cluster.ts';
import type { Machine } from './histories/machine.ts';
import { add, found, restart } from './histories/member-changes.ts';
import { describePlan, planOf } from './histories/plan.ts';
import { etcdProgram, quorateProgram } from './histories/programs.ts';
import { runHistory } from './histories/run-history.ts';

/** Its members were promoted by etcd 3.5.16. The verdict's part `long-leases` has a seed for each of the other ways. */
const seed = 5;
const plan = planOf(seed);
const isPossible = [...plan.releases, plan.releaseBack].every((release) => 'path' in findRealEtcd('etcd', release));

it.runIf(isPossible).concurrent(
  `history ${seed}: ${describePlan(plan)}`,
  async ({ expect }) => {
    const { verdict, report } = await runHistory(seed, { program: serverProgram('quorate') });
    expect(verdict, report).toBe('passed');
  },
  600_000,
);

it.runIf('path' in findRealEtcd('etcd', '3.5')).concurrent(
  'a promotion that only etcd 3.5 refuses ends with the same voters everywhere',
  async ({ expect }) => {
    const { MemberUpdate, MemberPromote } = services['etcdserverpb.Cluster'];
    await using cluster = new Cluster({ ETCD_STRICT_RECONFIG_CHECK: 'false', ETCD_LOGGER: 'zap' }, () => {});
    await found(cluster, etcdProgram('3.5'), 3);
    const [, , ours] = cluster.machines as [Machine, Machine, Machine];
    await restart(cluster, ours, 'SIGTERM', quorateProgram(serverProgram('quorate')));
    const learner = await add(cluster, ours, etcdProgram('3.5'), true);
    await ours.stop();
    const leader = await cluster.leader();
    await cluster.ensure(leader, MemberUpdate, { id: learner.id, peerUrls: [learner.peerUrl] });
    await cluster.until('etcd refuses the promotion', async () => {
      expect(await cluster.call(leader, MemberPromote, { id: learner.id }).catch(String)).toContain(
        'only promote a learner',
      );
    });
    cluster.start(ours);
    learner.isLearner = false;
    await cluster.until('etcd promotes it', async () => {
      expect(leader.process.log.raw.some((line) => line.includes('"promote member"'))).toBe(true);
    });
    await cluster.caughtUp();
    await checkAgreement(cluster);
    await checkMinority(cluster, cluster.machines.slice(0, 2));
  },
  300_000,
);
