import { PutRequest, PutResponse, RangeRequest, services } from '@quorate/protocol';
import { keyOf, theKey, value } from '../generator/keys.ts';
import { checkResponse } from '../generator/request-maker.ts';
import { runGenerator, startGenerator } from '../load/generator.ts';
import { type LoadPlan, runH2load } from '../load/h2load.ts';
import type { LoadResult } from '../load/load-result.ts';
import type { BenchOptions } from '../options/bench-options.ts';
import type { Cluster } from '../servers/cluster.ts';
import { type ClientUrl, callRaw, frameMessage } from '../servers/etcd-call.ts';
import { type FixedRequest, goesToAll, type Scenario } from './scenario.ts';
import type { Shape } from './shape.ts';

/** The leader is already elected, so this only has to cover a status call to a busy machine. */
const leaderTimeoutMs = 10_000;

const kv = services['etcdserverpb.KV'];

const fixedRequests: Readonly<Record<FixedRequest, { path: string; message: Uint8Array; method: 'put' | 'range' }>> = {
  put: { path: kv.Put.path, message: PutRequest.encode(PutRequest.create({ key: theKey, value })), method: 'put' },
  'range-linearizable': {
    path: kv.Range.path,
    message: RangeRequest.encode(RangeRequest.create({ key: theKey })),
    method: 'range',
  },
  'range-serializable': {
    path: kv.Range.path,
    message: RangeRequest.encode(RangeRequest.create({ key: theKey, serializable: true })),
    method: 'range',
  },
};

/** The resources that the servers used during a load. */
export interface ServerUse {
  /** How many processors the servers kept busy during the load and its warm-up. */
  readonly serverProcessors: number;
  /** The memory of all servers right after the load, in bytes. */
  readonly rssBytes: number;
  /** The peak memory of all servers since they started, in bytes. */
  readonly peakRssBytes: number;
}

/** Writes the keys that the load reads. */
export async function prepare(scenario: Scenario, cluster: Cluster, options: BenchOptions): Promise<void> {
  const endpoint = await cluster.leader(leaderTimeoutMs);
  PutResponse.decode(await callRaw(endpoint, kv.Put.path, frameMessage(fixedRequests.put.message)));
  if (!scenario.filled) return;
  await runGenerator(
    {
      kind: 'fill',
      endpoints: [endpoint],
      connections: 1,
      streams: 8,
      keys: options.keys,
      keyBytes: theKey.length,
      valueBytes: value.length,
    },
    options.loadCpus,
  );
}

/** Runs one load in one shape, after checking one response from each member it will use. */
export async function runShape(
  scenario: Scenario,
  cluster: Cluster,
  shape: Shape,
  options: BenchOptions,
  seed: number,
): Promise<LoadResult & ServerUse> {
  const leader = await cluster.leader(leaderTimeoutMs);
  const endpoints = goesToAll(scenario) ? cluster.endpoints : [leader];
  for (const endpoint of endpoints) await checkOneResponse(scenario, endpoint, options);
  const plan: LoadPlan = {
    shape,
    seconds: options.seconds,
    warmUpSeconds: options.warmUpSeconds,
    cpus: options.loadCpus,
  };
  const { greedyClients } = scenario;
  const neighbours = greedyClients
    ? await startGenerator({ kind: 'greedy', endpoints, connections: greedyClients, streams: 1 })
    : undefined;
  const before = cluster.sample();
  const startedMs = performance.now();
  const result = await runLoad(scenario, endpoints, plan, options, seed).finally(() => neighbours?.release());
  const wallSeconds = (performance.now() - startedMs) / 1000;
  const after = cluster.sample();
  return {
    ...result,
    serverProcessors: (after.cpuSeconds - before.cpuSeconds) / wallSeconds,
    rssBytes: after.rssBytes,
    peakRssBytes: after.peakRssBytes,
  };
}

function runLoad(
  scenario: Scenario,
  endpoints: readonly ClientUrl[],
  plan: LoadPlan,
  options: BenchOptions,
  seed: number,
): Promise<LoadResult> {
  const { shape, seconds, warmUpSeconds, cpus } = plan;
  const task = { endpoints, ...shape, seconds, warmUpSeconds };
  switch (scenario.kind) {
    case 'fixed': {
      const { path, message } = fixedRequests[scenario.request];
      return runH2load(endpoints[0] as ClientUrl, path, message, plan);
    }
    case 'generated':
      return runGenerator({ kind: 'calls', work: scenario.work, keys: options.keys, seed, ...task }, cpus);
    case 'bulk':
    case 'cliffs':
    case 'election':
    case 'kubernetes':
      throw new Error(`${scenario.name} has no shapes`);
  }
}

async function checkOneResponse(scenario: Scenario, endpoint: ClientUrl, options: BenchOptions): Promise<void> {
  const checks = scenario.kind === 'fixed' ? [fixedRequests[scenario.request]] : Object.values(fixedRequests);
  for (const { path, message, method } of checks) {
    checkResponse({ method, key: 0 }, await callRaw(endpoint, path, frameMessage(message)));
  }
  if (!scenario.filled) return;
  // If the last key exists, all of them were written.
  const last = RangeRequest.encode(RangeRequest.create({ key: keyOf(options.keys - 1) }));
  checkResponse({ method: 'range', key: options.keys - 1 }, await callRaw(endpoint, kv.Range.path, frameMessage(last)));
}
