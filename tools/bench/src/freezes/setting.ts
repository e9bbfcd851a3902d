import type { Suffering } from './probed-cluster.ts';

/** What every case of the freezes runs with. */
export interface Setting {
  readonly program: string;
  readonly keys: number;
  readonly directory: string;
  report(name: string, suffering: Suffering): void;
}
