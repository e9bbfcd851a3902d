/** The result of running a load against a server once. */
export interface LoadResult {
  /** The number of responses in the measured time. All of them were right. */
  readonly requests: number;
  readonly requestsPerSecond: number;
  /** Latencies in microseconds. */
  readonly p50Micros: number;
  readonly p99Micros: number;
  readonly maxMicros: number;
  /** How many processors the load generator kept busy. If this is close to 1, the generator may be the bottleneck. */
  readonly loadProcessors: number;
}

/** A load did not run, or got wrong answers, so its figures would mean nothing. */
export class LoadError extends Error {
  readonly code = 'BENCH_LOAD';
}
