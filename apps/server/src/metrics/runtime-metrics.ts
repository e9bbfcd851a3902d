import { constants, PerformanceObserver } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';
import type { RootLogger } from '../logging/root-logger.ts';
import { readProcessFacts } from '../process/proc-file.ts';
import { memoryUsage } from '../process/process-memory.ts';
import { EventLoopMetrics } from './event-loop-metrics.ts';
import { counter, counters, gauge, gauges, sample } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** The runtime that `go_info` and `etcd_server_go_version` report in place of Go. */
export function runtimeName(): string {
  return `node-${process.version}`;
}

/** Metrics that collect data in the background until they are stopped. */
export interface RuntimeMetrics {
  readonly groups: readonly MetricGroup[];
  readonly harmfulStalls: EventLoopMetrics['harmful'];
  stop(): void;
}

/**
 * Metrics of the process and its runtime. Dashboards and checks query Go's metrics, so these report the closest values
 * that Node and V8 have. Metrics without a counterpart (numbers of objects, spans, stacks) are zero. Node's own metrics
 * are named `quorate_*`.
 */
export function runtimeMetrics(log: RootLogger, isEmbedded = false): RuntimeMetrics {
  const collections = new Collections();
  const loop = new EventLoopMetrics(
    log.named('metrics/event-loop-metrics.ts'),
    (ms) => collections.msSince(ms),
    isEmbedded,
  );
  return {
    groups: [collections.group, heapMetrics(), processMetrics(), loop],
    harmfulStalls: loop.harmful,
    stop() {
      collections.stop();
      loop.stop();
    },
  };
}

/** Garbage collections: quantiles of the latest pauses, and total time by kind. */
class Collections {
  static readonly #quantiles = [0, 0.25, 0.5, 0.75, 1];
  /** Covers several minutes on a busy member, in two kilobytes. */
  readonly #pauses = new Float64Array(256);
  readonly #startsMs = new Float64Array(256);
  readonly #secondsByKind = new Map<string, number>();
  readonly #observer: PerformanceObserver;
  #count = 0;
  #seconds = 0;
  #lastAtSeconds = 0;

  constructor() {
    this.#observer = new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) this.#add(entry);
    });
    this.#observer.observe({ entryTypes: ['gc'] });
  }

  /** The total of the pauses that have ended since a time of the monotonic clock, in milliseconds. */
  msSince(sinceMs: number): number {
    for (const entry of this.#observer.takeRecords()) this.#add(entry);
    const isSince = (ms: number, at: number) => (this.#startsMs[at] ?? 0) + ms > sinceMs;
    return this.#pauses
      .map((seconds) => seconds * 1_000)
      .filter(isSince)
      .reduce((sum, ms) => sum + ms, 0);
  }

  get group(): MetricGroup {
    const name = 'go_gc_duration_seconds';
    return {
      families: [
        {
          name,
          type: 'summary',
          help: 'Pauses of garbage collections (V8).',
          write: (lines) => this.#write(name, lines),
        },
        gauge(
          'go_memstats_last_gc_time_seconds',
          'Unix time of the last garbage collection.',
          () => this.#lastAtSeconds,
        ),
        counters('quorate_gc_duration_seconds_total', 'Time spent collecting garbage.', () =>
          Array.from(this.#secondsByKind, ([kind, seconds]) => [{ kind }, seconds]),
        ),
      ],
    };
  }

  stop(): void {
    this.#observer.disconnect();
  }

  #add(entry: PerformanceEntry): void {
    const seconds = entry.duration / 1_000;
    this.#pauses[this.#count % this.#pauses.length] = seconds;
    this.#startsMs[this.#count % this.#pauses.length] = entry.startTime;
    this.#count++;
    this.#seconds += seconds;
    this.#lastAtSeconds = (performance.timeOrigin + entry.startTime + entry.duration) / 1_000;
    const kind = collectionKind(entry);
    this.#secondsByKind.set(kind, (this.#secondsByKind.get(kind) ?? 0) + seconds);
  }

  #write(name: string, lines: string[]): void {
    const latest = this.#pauses.slice(0, Math.min(this.#count, this.#pauses.length)).sort();
    for (const quantile of Collections.#quantiles) {
      const value = latest[Math.round(quantile * (latest.length - 1))] ?? 0;
      lines.push(sample(name, `quantile="${quantile}"`, value));
    }
    lines.push(sample(`${name}_sum`, '', this.#seconds), sample(`${name}_count`, '', this.#count));
  }
}

function collectionKind(entry: object): string {
  const detail: unknown = Reflect.get(entry, 'detail');
  const kind = typeof detail === 'object' && detail !== null ? Reflect.get(detail, 'kind') : undefined;
  switch (kind) {
    case constants.NODE_PERFORMANCE_GC_MINOR:
      return 'minor';
    case constants.NODE_PERFORMANCE_GC_MAJOR:
      return 'major';
    case constants.NODE_PERFORMANCE_GC_INCREMENTAL:
      return 'incremental';
    default:
      return 'other';
  }
}

const goMemoryWithoutCounterpart = [
  'buck_hash_sys_bytes',
  'gc_sys_bytes',
  'heap_objects',
  'heap_released_bytes',
  'mcache_inuse_bytes',
  'mcache_sys_bytes',
  'mspan_inuse_bytes',
  'mspan_sys_bytes',
  'stack_inuse_bytes',
  'stack_sys_bytes',
];

function heapMetrics(): MetricGroup {
  const read = () => ({ memory: memoryUsage(), heap: getHeapStatistics() });
  let now = read();
  const memory = (name: string, help: string, bytes: () => number) => gauge(`go_memstats_${name}`, help, bytes);
  const nothing = () => 0;
  const without = 'Always 0: has no counterpart in Node.';
  return {
    refresh: () => {
      now = read();
    },
    families: [
      memory('alloc_bytes', 'Bytes in use on the heap.', () => now.memory.heapUsed),
      memory('heap_alloc_bytes', 'Bytes in use on the heap.', () => now.memory.heapUsed),
      memory('heap_idle_bytes', 'Bytes of the heap not in use.', () => now.memory.heapTotal - now.memory.heapUsed),
      memory('heap_inuse_bytes', 'Bytes of the heap in memory.', () => now.heap.total_physical_size),
      memory('heap_sys_bytes', 'Bytes of the heap.', () => now.memory.heapTotal),
      memory('next_gc_bytes', 'Size limit of the heap.', () => now.heap.heap_size_limit),
      memory('other_sys_bytes', 'Bytes of buffers outside the heap.', () => now.memory.external),
      memory('sys_bytes', 'Bytes obtained from the system.', () => now.memory.heapTotal + now.memory.external),
      gauge('go_gc_gomemlimit_bytes', 'Size limit of the heap.', () => now.heap.heap_size_limit),
      counter('go_memstats_alloc_bytes_total', 'Bytes ever allocated on the heap.', () =>
        Number(Reflect.get(now.heap, 'total_allocated_bytes') ?? now.memory.heapUsed),
      ),
      ...goMemoryWithoutCounterpart.map((name) => memory(name, without, nothing)),
      counter('go_memstats_mallocs_total', without, nothing),
      counter('go_memstats_frees_total', without, nothing),
      gauge('go_gc_gogc_percent', without, nothing),
    ],
  };
}

function processMetrics(): MetricGroup {
  let facts = readProcessFacts();
  const openFiles = (name: string) => gauge(name, 'Open files.', () => facts.openFiles);
  const openFilesMax = (name: string) => gauge(name, 'Files that may be open.', () => facts.openFilesMax);
  return {
    refresh: () => {
      facts = readProcessFacts();
    },
    families: [
      gauges('go_info', 'What the server runs on.', () => [[{ version: runtimeName() }, 1]]),
      gauge(
        'go_goroutines',
        'Handles and requests that keep the event loop alive.',
        () => process.getActiveResourcesInfo().length,
      ),
      gauge('go_threads', 'Threads of the process.', () => facts.threads),
      gauge('go_sched_gomaxprocs_threads', 'Threads that run JavaScript.', () => 1),
      counter('process_cpu_seconds_total', 'Processor time, user and system.', () => {
        const { user, system } = process.cpuUsage();
        return (user + system) / 1e6;
      }),
      gauge('process_resident_memory_bytes', 'Memory in use.', () => memoryUsage().rss),
      gauge('process_virtual_memory_bytes', 'Size of the address space.', () => facts.virtualMemoryBytes),
      gauge(
        'process_virtual_memory_max_bytes',
        'Limit of the address space; -1 when unlimited.',
        () => facts.virtualMemoryBytesMax,
      ),
      openFiles('process_open_fds'),
      openFiles('os_fd_used'),
      openFilesMax('process_max_fds'),
      openFilesMax('os_fd_limit'),
      gauge('process_start_time_seconds', 'Unix time of the start.', () => performance.timeOrigin / 1_000),
      counter(
        'process_network_receive_bytes_total',
        'Bytes the network namespace received.',
        () => facts.networkReceivedBytes,
      ),
      counter(
        'process_network_transmit_bytes_total',
        'Bytes the network namespace sent.',
        () => facts.networkSentBytes,
      ),
    ],
  };
}
