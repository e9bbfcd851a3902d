import type { BenchOptions } from '../options/bench-options.ts';
import { runKubernetesLoad } from './measure-kubernetes.ts';

/** For each member, the most anonymous memory and descriptors since the sample before, and its directory's size. */
export interface EnduranceSample {
  readonly seconds: number;
  /** From 0. Each round has a compaction and a list by each API server. */
  readonly round: number;
  readonly memoryMB: readonly number[];
  readonly descriptors: readonly number[];
  readonly diskMB: readonly number[];
  /** Of the writes and consistent reads. Undefined if none has succeeded. */
  readonly p99Ms?: number;
}

/** What one server's members went through, as `kubernetes/endurance.go` records it. */
export interface Course {
  readonly samples: readonly EnduranceSample[];
  readonly events: readonly { readonly seconds: number; readonly name: string }[];
  /** For each compaction, the most memory that it added to a member. */
  readonly compactionMB: readonly number[];
  /** How many requests failed with each error, except those that were under way during the restart. */
  readonly failures: Readonly<Record<string, number>>;
  /** By the kind of request, in the last sixth of the run. */
  readonly lastP99Ms: Readonly<Record<string, number>>;
}

/** Runs Kubernetes' steady load for `enduranceMinutes`. Throws if the members' data differs afterwards. */
export function measureEndurance(server: string, options: BenchOptions): Promise<Course> {
  const { enduranceMinutes, pods, podRate } = options;
  const rates = [`-pod-rate=${podRate}`, `-lease-rate=${2 * podRate}`];
  return runKubernetesLoad(server, options, [`-endurance=${enduranceMinutes}m`, `-pods=${pods}`, ...rates]);
}
