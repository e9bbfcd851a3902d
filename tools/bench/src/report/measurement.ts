import type { LoadResult } from '../load/load-result.ts';
import type { BulkFigures } from '../scenarios/measure-bulk.ts';
import type { CliffStep } from '../scenarios/measure-cliffs.ts';
import type { ElectionTime } from '../scenarios/measure-election.ts';
import type { KubernetesFigures } from '../scenarios/measure-kubernetes.ts';
import type { ServerUse } from '../scenarios/run-scenario.ts';
import type { SideName } from '../servers/server-program.ts';

interface MeasurementBase {
  readonly side: SideName;
  /** Starts at 1. */
  readonly round: number;
  /** The scenario's name. */
  readonly scenario: string;
}

/** The result of one load, in one shape, against one server, in one round. */
export type LoadMeasurement = MeasurementBase & { readonly kind: 'load'; readonly shape: string } & LoadResult &
  ServerUse;

/** The possible results of a benchmark step. */
export type Measurement =
  | LoadMeasurement
  | (MeasurementBase & { readonly kind: 'kubernetes'; readonly figures: KubernetesFigures })
  | (MeasurementBase & { readonly kind: 'bulk' } & BulkFigures)
  | (MeasurementBase & { readonly kind: 'cliffs'; readonly scale: number; readonly steps: readonly CliffStep[] })
  | (MeasurementBase & { readonly kind: 'election' } & ElectionTime);
