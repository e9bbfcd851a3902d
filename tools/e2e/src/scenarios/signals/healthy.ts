import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { EtcdClient, prefix } from '@quorate/client';
import { eventually } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import { leaderFirst, restart } from './fault.ts';
import { Signals } from './signals.ts';

const pods = 2_000;

/** Updates pods and node leases, lists the pods and watches them, as a control plane does. */
function kubernetesLoad(endpoints: readonly string[]): AsyncDisposable & { readonly client: EtcdClient } {
  const client = new EtcdClient({ endpoints });
  let isRunning = true;
  const every = async (pauseMs: number, request: (count: number) => Promise<unknown>) => {
    for (let count = 0; isRunning; count++) await Promise.all([request(count).catch(() => {}), sleep(pauseMs)]);
  };
  const clients = [
    every(10, (count) => client.kv.put(`/registry/pods/${count % pods}`, 'x'.repeat(10_000))),
    every(10, (count) => client.kv.put(`/registry/leases/${count % 500}`, 'x'.repeat(500))),
    every(5_000, () => client.kv.range(prefix('/registry/pods/'), { limit: 500 })),
  ];
  void (async () => {
    for await (const _ of client.watch(prefix('/registry/')));
  })().catch(() => {});
  return {
    client,
    async [Symbol.asyncDispose]() {
      isRunning = false;
      await Promise.all(clients);
      await client.close();
    },
  };
}

/** What must raise nothing. */
export const healthy: Scenario = {
  name: 'signal none: load, a compaction, a defragmentation and two rolling restarts',
  needs: 'command -v prometheus',
  isVariation: true,
  isOnlyOurs: true,
  async run(world) {
    const signals = new Signals(world, { condition: 'member-down', alerts: [], minuteSeconds: 10 });
    const members = await signals.watch(await world.cluster());
    await using load = kubernetesLoad(members.map(({ endpoint }) => endpoint));
    const succeeds = async (...words: string[]) => {
      const { status, stdout, stderr } = await signals.ctl('--command-timeout=60s', ...words);
      assert.equal(status, 0, stdout + stderr);
    };
    const revision = async () => (await load.client.kv.put('compact_rev_key', '')).revision;
    await eventually('history', async () => (await revision()) > 2 * pods, 180_000);
    await Promise.all([succeeds('compaction', '--physical', `${await revision()}`), succeeds('doctor')]);
    await Promise.all([succeeds('defrag', '--cluster'), succeeds('doctor')]);
    for (let restarts = 0; restarts < 6; restarts++) {
      // The leader is next unless it was restarted in this round.
      const fewest = Math.min(...members.map(({ starts }) => starts));
      const next = (await leaderFirst(members)).find(({ starts }) => starts === fewest) ?? members[0];
      await eventually('yes', () => succeeds('doctor', `--can-stop=${next.name}`));
      await restart([next]);
    }
    await signals.quiet();
    assert.deepEqual(await signals.prometheus?.query('max_over_time(ALERTS{alertstate="firing"}[1h])'), []);
  },
};
