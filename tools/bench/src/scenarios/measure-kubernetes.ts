import { runGoProgram } from '../load/go-program.ts';
import type { BenchOptions } from '../options/bench-options.ts';

/** The mean of the random part of a link's delay, as a share of the fixed part. */
const jitterShare = 0.6;

/** What the generator measured, by names such as `steady/cores` and `most-pods/pod write/p99`. Latencies are in ms. */
export type KubernetesFigures = Readonly<Record<string, number>>;

/** Runs the phases of Kubernetes' load, or the quiet one. */
export function measureKubernetes(
  server: string,
  firstPort: number,
  options: BenchOptions,
  quiet?: 'empty' | 'full',
): Promise<KubernetesFigures> {
  return runKubernetesLoad(server, options, [
    `-port=${firstPort}`,
    `-pods=${quiet === 'empty' ? 0 : options.pods}`,
    `-seconds=${options.phaseSeconds}`,
    ...(quiet ? quietFlags(options) : loadFlags(options)),
  ]);
}

/** Runs the generator in `kubernetes/`, which starts its own members. Throws if their data differs. */
export function runKubernetesLoad<Result>(
  server: string,
  options: BenchOptions,
  flags: readonly string[],
): Promise<Result> {
  return runGoProgram('kubernetes', server, options.directory, [`-pod-bytes=${options.podBytes}`, ...flags]);
}

function loadFlags({ gigabytes, isAlone, phases = '' }: BenchOptions): string[] {
  return [`-gigabytes=${gigabytes}`, `-members=${isAlone ? 1 : 3}`, `-phases=${phases}`];
}

function quietFlags({ delayMicros, isAged }: BenchOptions): string[] {
  const links = [`-delay=${delayMicros}us`, `-jitter=${delayMicros * jitterShare}us`];
  return ['-quiet', ...links, ...(isAged ? ['-phases=started,rest,aged,warm'] : [])];
}
