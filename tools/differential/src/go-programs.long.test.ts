import { spawnSync } from 'node:child_process';
import { serverProgram } from '@quorate/e2e';
import { findRealEtcd } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { describeGoPlan, goPlanOf } from './histories/go-plan.ts';
import { runGoHistory } from './histories/run-go-history.ts';

/** Only a lost quorum, with passwords, certificates and the proxy. The verdict's part `go-programs` has the rest. */
const plan = goPlanOf(1, 16, 0);
const isPossible = spawnSync('go', ['version']).status === 0 && 'path' in findRealEtcd('etcd', '3.7');

it.runIf(isPossible)(
  `programs on etcd's Go client see the same as with etcd: ${describeGoPlan(plan)}`,
  async () => {
    const { verdict, report } = await runGoHistory(plan, { program: serverProgram('quorate') });
    expect(verdict, report).toBe('passed');
  },
  600_000,
);
