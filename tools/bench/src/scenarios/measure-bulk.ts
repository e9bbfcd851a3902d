import { setTimeout as sleep } from 'node:timers/promises';
import { RangeRequest, services } from '@quorate/protocol';
import { keyOf } from '../generator/keys.ts';
import { runGenerator } from '../load/generator.ts';
import type { BenchOptions } from '../options/bench-options.ts';
import type { Cluster } from '../servers/cluster.ts';
import { CallError, callOnce } from '../servers/etcd-call.ts';

/** The typical sizes of a Kubernetes API server's keys and values. */
const keyBytes = 64;
const valueBytes = 1024;

/** Concurrent txns on one connection. */
const streams = 16;

/** A server that has not answered by then will not. */
const restartTimeoutMs = 300_000;
const retryIntervalMs = 20;

/**
 * Figures for loading many keys and restarting with them. Memory is the servers' peak and includes pages of mapped
 * files.
 */
export interface BulkFigures {
  readonly keys: number;
  readonly putsPerSecond: number;
  readonly loadCpuSeconds: number;
  readonly loadedBytes: number;
  /** From starting the processes to the first linearizable read. */
  readonly restartSeconds: number;
  readonly restartCpuSeconds: number;
  readonly restartedBytes: number;
}

/** Fills an empty cluster with txns of many puts, restarts it, and waits until it answers a linearizable read. */
export async function measureBulk(cluster: Cluster, { bulkKeys: keys, loadCpus }: BenchOptions): Promise<BulkFigures> {
  const before = cluster.sample();
  const endpoints = cluster.endpoints.slice(0, 1);
  const record = { keyBytes, valueBytes };
  const load = await runGenerator({ kind: 'fill', endpoints, connections: 1, streams, keys, ...record }, loadCpus);
  const loaded = cluster.sample();
  await cluster.restart();
  const startedMs = performance.now();
  await firstRead(cluster, keys);
  const restartSeconds = (performance.now() - startedMs) / 1000;
  const restarted = cluster.sample();
  return {
    keys,
    putsPerSecond: load.requestsPerSecond,
    loadCpuSeconds: loaded.cpuSeconds - before.cpuSeconds,
    loadedBytes: loaded.peakRssBytes,
    restartSeconds,
    restartCpuSeconds: restarted.cpuSeconds,
    restartedBytes: restarted.peakRssBytes,
  };
}

/** Asks for the number of keys until it gets a response. Throws if any are missing. */
async function firstRead(cluster: Cluster, keys: number): Promise<void> {
  const [endpoint] = cluster.endpoints;
  if (endpoint === undefined) throw new Error('no member runs');
  const all = RangeRequest.create({ key: keyOf(0, keyBytes), rangeEnd: Uint8Array.of(0), countOnly: true });
  const untilMs = performance.now() + restartTimeoutMs;
  for (;;) {
    try {
      const { count } = await callOnce(endpoint, services['etcdserverpb.KV'].Range, all);
      if (count !== keys) throw new Error(`after the restart there are ${count} keys of ${keys}`);
      return;
    } catch (error) {
      if (!(error instanceof CallError) || performance.now() > untilMs) throw error;
      await sleep(retryIntervalMs);
    }
  }
}
