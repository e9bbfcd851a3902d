import { type Histogram, histogramOf, quantileBetween, readMetrics, type Sample } from '@quorate/diagnosis/metrics';

/** The values shown as charts. */
export const chartNames = [
  'writes',
  'reads',
  'logSync',
  'commit',
  'peer',
  'memory',
  'database',
  'writeLatency',
  'readLatency',
] as const;
export type ChartName = (typeof chartNames)[number];

/**
 * A member's values over a short time: operations per second, latencies (99th percentile) in milliseconds, sizes in
 * bytes. A latency is missing if nothing was measured.
 */
export type Measurement = Readonly<Partial<Record<ChartName, number>>>;

const calls = 'grpc_server_handled_total';
const requests = 'etcd_server_request_duration_seconds';
/** What etcd before 3.7 has in place of that, if it runs with `--metrics=extensive`. */
const handling = 'grpc_server_handling_seconds';
const started = 'process_start_time_seconds';
const logSync = 'etcd_disk_wal_fsync_duration_seconds';
const commit = 'etcd_disk_backend_commit_duration_seconds';
const peer = 'etcd_network_peer_round_trip_time_seconds';
const memory = 'process_resident_memory_bytes';
const database = 'etcd_mvcc_db_total_size_in_bytes';

/** The metrics that measurements are made from. */
export const measuredMetrics: ReadonlySet<string> = new Set([calls, requests, logSync, commit, peer, memory, database]);

const buckets = [requests, handling, logSync, commit, peer].map((name) => `${name}_bucket`);
const sampleNames = new Set([calls, ...buckets, memory, database, started]);

const writeTypes = /^(Put|DeleteRange|Txn)$/;
const readTypes = /^(Range|ReadonlyTxn)$/;

/** Whether a page of metrics says how long requests take. */
export function hasRequestTimes(metricsText: string): boolean {
  return [requests, handling].some((name) => metricsText.includes(`# TYPE ${name} `));
}

/** The state of a member's counters at one moment. */
export interface Reading {
  /** From a clock that never jumps. */
  readonly timeMs: number;
  readonly writes: number;
  readonly reads: number;
  readonly writeLatency: Histogram;
  readonly readLatency: Histogram;
  readonly logSync: Histogram;
  readonly commit: Histogram;
  readonly peer: Histogram;
  readonly memory: number | undefined;
  readonly database: number | undefined;
  /** When the member's process was started, in seconds since 1970. */
  readonly startSeconds: number | undefined;
}

/** Reads the counters from a page of metrics. */
export function readingOf(metricsText: string, timeMs: number): Reading {
  const found = readMetrics(metricsText, sampleNames);
  const handled = (found.get(calls) ?? []).filter(hasSucceeded);
  const timed = (found.get(`${requests}_bucket`) ?? found.get(`${handling}_bucket`) ?? []).filter(hasSucceeded);
  return {
    timeMs,
    writes: total(ofTypes(handled, writeTypes)),
    reads: total(ofTypes(handled, readTypes)),
    writeLatency: histogramOf(ofTypes(timed, writeTypes)),
    readLatency: histogramOf(ofTypes(timed, readTypes)),
    logSync: histogramOf(found.get(`${logSync}_bucket`)),
    commit: histogramOf(found.get(`${commit}_bucket`)),
    peer: histogramOf(found.get(`${peer}_bucket`)),
    memory: found.get(memory)?.[0]?.value,
    database: found.get(database)?.[0]?.value,
    startSeconds: found.get(started)?.[0]?.value,
  };
}

/** A rejected request is neither a write nor a read. Each metric tells by another label, or not at all. */
function hasSucceeded({ labels: { grpc_code = 'OK', success } }: Sample): boolean {
  return grpc_code === 'OK' && success !== 'false';
}

function ofTypes(samples: readonly Sample[], types: RegExp): Sample[] {
  return samples.filter(({ labels }) => types.test(labels.grpc_method ?? labels.type ?? ''));
}

function total(samples: readonly Sample[]): number {
  return samples.reduce((sum, { value }) => sum + value, 0);
}

/** What happened between two readings of the same member. */
export function measurementBetween(before: Reading, after: Reading): Measurement {
  const seconds = (after.timeMs - before.timeMs) / 1000;
  const latency = (name: 'writeLatency' | 'readLatency' | 'logSync' | 'commit' | 'peer') => {
    const value = quantileBetween(before[name], after[name], 0.99);
    return value === undefined ? {} : { [name]: value * 1000 };
  };
  return {
    // After a restart, a member's counters start at zero again.
    writes: Math.max(0, after.writes - before.writes) / seconds,
    reads: Math.max(0, after.reads - before.reads) / seconds,
    ...latency('writeLatency'),
    ...latency('readLatency'),
    ...latency('logSync'),
    ...latency('commit'),
    ...latency('peer'),
    ...(after.memory !== undefined && { memory: after.memory }),
    ...(after.database !== undefined && { database: after.database }),
  };
}
