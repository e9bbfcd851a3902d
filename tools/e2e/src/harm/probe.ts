import { setTimeout as wait } from 'node:timers/promises';
import type { EtcdClient } from '@quorate/client';
import type { MemberProcess } from '../process/member-process.ts';

/** What etcd's clients have noticed during some work. */
export interface Harm {
  readonly seconds: number;
  readonly longestPutMs: number;
  /** When that put was sent, in seconds after the work began. */
  readonly atSeconds: number;
  readonly lostLeases: number;
  readonly hashes: number;
}

const leases = { count: 4, ttlSeconds: 2 };
const putPauseMs = 20;

/** How many hashes these members of etcd have computed since their start. */
export async function hashesOf(members: readonly MemberProcess[]): Promise<number> {
  const pages = await Promise.all(members.map(async ({ endpoint }) => (await fetch(`${endpoint}/metrics`)).text()));
  const counts = [...pages.join('').matchAll(/^etcd_mvcc_hash(?:_rev)?_duration_seconds_count (\d+)/gm)];
  if (counts.length !== 2 * members.length) throw new Error('etcd does not count its hashes');
  return counts.reduce((sum, [, count]) => sum + Number(count), 0);
}

/** Writes and renews leases through the client until the work is done. */
export async function probe(
  client: EtcdClient,
  members: readonly MemberProcess[],
  work: () => Promise<unknown>,
): Promise<Harm> {
  const before = await hashesOf(members);
  const held = [];
  for (let count = 0; count < leases.count; count++) {
    held.push(await client.leases.grant(leases.ttlSeconds));
    // So that one of them is always about to be renewed.
    await wait((leases.ttlSeconds * 1000) / 3 / leases.count);
  }
  let [longestPutMs, atSeconds, isDone] = [0, 0, false];
  const startMs = performance.now();
  const working = work().finally(() => (isDone = true));
  working.catch(() => {});
  for (; !isDone; await wait(putPauseMs)) {
    const sentMs = performance.now();
    await client.kv.put('probe', '', { timeoutMs: 600_000 }).catch(() => {});
    const putMs = Math.round(performance.now() - sentMs);
    if (putMs > longestPutMs) [longestPutMs, atSeconds] = [putMs, Math.round((sentMs - startMs) / 1000)];
  }
  await working;
  const seconds = Math.round((performance.now() - startMs) / 1000);
  // A lease that has expired unnoticed is gone by then.
  await wait(leases.ttlSeconds * 1000 + 1000);
  const left = await Promise.all(held.map(({ id }) => client.leases.timeToLive(id)));
  await Promise.allSettled(held.map((lease) => lease.revoke()));
  const lostLeases = left.filter(({ ttlSeconds }) => ttlSeconds < 0).length;
  return { seconds, longestPutMs, atSeconds, lostLeases, hashes: (await hashesOf(members)) - before };
}
