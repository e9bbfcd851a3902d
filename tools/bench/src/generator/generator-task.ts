import type { GeneratedWork } from '../scenarios/scenario.ts';

/** The size of every value. */
export const defaultValueBytes = 256;

/** The share of reads in the mixed load. */
export const mixedReadShare = 0.8;

interface TaskBase {
  /** Connections are assigned to the endpoints in turn. */
  readonly endpoints: readonly string[];
  readonly connections: number;
  readonly streams: number;
}

/** The task of the generator process, passed as JSON in its only argument. */
export type GeneratorTask =
  | (TaskBase & {
      readonly kind: 'fill';
      readonly keys: number;
      readonly keyBytes: number;
      readonly valueBytes: number;
    })
  | (TaskBase & {
      readonly kind: 'calls';
      readonly work: GeneratedWork;
      readonly keys: number;
      readonly warmUpSeconds: number;
      readonly seconds: number;
      /** Seeds the random choice of keys and of reads. */
      readonly seed: number;
    })
  | (TaskBase & { readonly kind: 'greedy' });

/**
 * The report that the generator prints as one line of JSON when it has finished. A greedy one prints it once
 * its connections are open, and runs until its input closes.
 */
export interface GeneratorReport {
  readonly requests: number;
  readonly seconds: number;
  readonly p50Micros: number;
  readonly p99Micros: number;
  readonly maxMicros: number;
}
