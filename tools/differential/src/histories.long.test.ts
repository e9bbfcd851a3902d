import { serverProgram } from '@quorate/e2e';
import { findRealEtcd } from '@quorate/real-etcd';
import { it } from 'vitest';
import { describePlan, planOf } from './histories/plan.ts';
import { runHistory } from './histories/run-history.ts';

/**
 * One for each way. Seed 5 has members that etcd 3.5.16 promoted, and 63 moves a learner in a mixed cluster. None needs
 * etcd 3.5.1, which would have to be compiled. `npm run qualify` runs many more.
 */
const seeds = [3, 5, 63];

for (const seed of seeds) {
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
}
