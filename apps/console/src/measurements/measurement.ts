import {
  type Histogram,
  histogramOf,
  quantileBetween,
  readMetrics,
  type Sample,
} from '@quorate/browsing/internal/checks';

/** The values shown as charts. */
export const chartNames = ['writes', 'reads', 'logSync', 'commit', 'peer', 'memory', 'database'] as const;
export type ChartName = (typeof chartNames)[number];

/**
 * A member's values over a short time: operations per second, latencies (99th percentile) in milliseconds, sizes in
 * bytes. A latency is missing if nothing was measured.
 */
export type Measurement = Readonly<Partial<Record<ChartName, number>>>;

const calls = 'grpc_server_handled_total';
const logSync = 'etcd_disk_wal_fsync_duration_seconds';
const commit = 'etcd_disk_backend_commit_duration_seconds';
const peer = 'etcd_network_peer_round_trip_time_seconds';
const memory = 'process_resident_memory_bytes';
const database = 'etcd_mvcc_db_total_size_in_bytes';

/** The metrics that measurements are made from. */
export const measuredMetrics: ReadonlySet<string> = new Set([calls, logSync, commit, peer, memory, database]);

const sampleNames = new Set([calls, ...[logSync, commit, peer].map((name) => `${name}_bucket`), memory, database]);

/** The state of a member's counters at one moment. */
export interface Reading {
  /** From a clock that never jumps. */
  readonly timeMs: number;
  readonly writes: number;
  readonly reads: number;
  readonly logSync: Histogram;
  readonly commit: Histogram;
  readonly peer: Histogram;
  readonly memory: number | undefined;
  readonly database: number | undefined;
}

/** Reads the counters from a page of metrics. */
export function readingOf(metricsText: string, timeMs: number): Reading {
  const found = readMetrics(metricsText, sampleNames);
  const handled = found.get(calls) ?? [];
  return {
    timeMs,
    writes: total(handled, /^(Put|DeleteRange|Txn)$/),
    reads: total(handled, /^Range$/),
    logSync: histogramOf(found.get(`${logSync}_bucket`)),
    commit: histogramOf(found.get(`${commit}_bucket`)),
    peer: histogramOf(found.get(`${peer}_bucket`)),
    memory: found.get(memory)?.[0]?.value,
    database: found.get(database)?.[0]?.value,
  };
}

function total(samples: readonly Sample[], method: RegExp): number {
  return samples.reduce((sum, { labels, value }) => sum + (method.test(labels.grpc_method ?? '') ? value : 0), 0);
}

/** What happened between two readings of the same member. */
export function measurementBetween(before: Reading, after: Reading): Measurement {
  const seconds = (after.timeMs - before.timeMs) / 1000;
  const latency = (name: 'logSync' | 'commit' | 'peer') => {
    const value = quantileBetween(before[name], after[name], 0.99);
    return value === undefined ? {} : { [name]: value * 1000 };
  };
  return {
    // After a restart, a member's counters start at zero again.
    writes: Math.max(0, after.writes - before.writes) / seconds,
    reads: Math.max(0, after.reads - before.reads) / seconds,
    ...latency('logSync'),
    ...latency('commit'),
    ...latency('peer'),
    ...(after.memory !== undefined && { memory: after.memory }),
    ...(after.database !== undefined && { database: after.database }),
  };
}
