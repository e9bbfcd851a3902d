import { setTimeout as sleep } from 'node:timers/promises';
import { services } from '@quorate/protocol';
import type { Chooser } from '../requests/chooser.ts';
import type { Cluster } from './cluster.ts';
import type { Machine } from './machine.ts';

/** The pause between background writes grows by this many milliseconds, so that a slow step costs little more. */
const pauseStepMs = 25;

/** How long the writer in the background waits for a response, in milliseconds. */
const writeMsMax = 1_500;

/** So few that keys are overwritten and deleted often. */
const reusedKeys = 30;

const kv = services['etcdserverpb.KV'];

/** Puts a new key. Rejects unless that is acknowledged. */
export function putNew(cluster: Cluster, machine: Machine, timeoutMs?: number): Promise<void> {
  return write(cluster, machine, `new/${cluster.ledger.nextNumber()}`, 'value', timeoutMs);
}

/** Puts a new key, or overwrites or deletes an old one. Rejects unless that is acknowledged. */
export function writeAny(cluster: Cluster, machine: Machine, choose: Chooser, timeoutMs?: number): Promise<void> {
  const key = `reused/${choose.below(reusedKeys)}`;
  const bytes = choose.percent(0.5) ? choose.below(1_570_000 >>> choose.below(4)) : choose.oneOf([0, 0, 100, 5_000]);
  const text = String(cluster.ledger.nextNumber()).padEnd(bytes, '.');
  const value = choose.percent(30) ? undefined : text;
  const isInDoubt = (cluster.ledger.keys.get(key)?.length ?? 0) > 1;
  return isInDoubt ? putNew(cluster, machine, timeoutMs) : write(cluster, machine, key, value, timeoutMs);
}

function write(cluster: Cluster, machine: Machine, name: string, value: string | undefined, timeoutMs?: number) {
  const key = Buffer.from(name);
  return cluster.ledger.write(name, value, () =>
    value === undefined
      ? cluster.call(machine, kv.DeleteRange, { key }, timeoutMs)
      : cluster.call(machine, kv.Put, { key, value: Buffer.from(value) }, timeoutMs),
  );
}

/** Runs an action while a client writes through all running voters. */
export async function underWrites(cluster: Cluster, choose: Chooser, action: () => Promise<void>): Promise<void> {
  const done = new AbortController();
  const writer = (async () => {
    for (let pauseMs = 0; !done.signal.aborted; pauseMs += pauseStepMs) {
      const machine = cluster.servers[choose.below(cluster.servers.length || 1)];
      // The ledger has recorded that the outcome of a failed write is unknown.
      if (machine !== undefined) await writeAny(cluster, machine, choose, writeMsMax).catch(() => {});
      await sleep(pauseMs, undefined, done).catch(() => {});
    }
  })();
  try {
    await action();
  } finally {
    done.abort();
    await writer;
  }
}
