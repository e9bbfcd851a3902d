import type { Clock, Timer } from '@quorate/ports';
import { gauges, type Series } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

const sampleMs = 10_000;

/** In samples: half an hour shows a sudden growth, and a day a slow one. Less than a minute shows nothing. */
const windows = [180, 8640];
const samplesMin = 6;

/** Shrinking by less than this share in a third of a window is noise. */
const noiseShare = 0.005;

/** Tells when the quota, the memory or the disk will be used up at the current growth. */
export class SpaceForecast implements MetricGroup {
  readonly families: MetricGroup['families'] = [
    gauges('quorate_space_remaining_seconds', 'Time until a resource is used up; absent if it does not shrink.', () =>
      [...this.#samples].flatMap(([resource, samples]): Series<number>[] => {
        const seconds = Math.min(...windows.map((length) => secondsLeft(samples.slice(-length))));
        return Number.isFinite(seconds) ? [[{ resource }, seconds]] : [];
      }),
    ),
  ];
  readonly #clock: Pick<Clock, 'setTimer'>;
  readonly #bytesLeft: Readonly<Record<string, () => number | Promise<number>>>;
  readonly #samples = new Map<string, number[]>();
  #timer: Timer | undefined;

  /** `bytesLeft` measures each resource. */
  constructor(clock: Pick<Clock, 'setTimer'>, bytesLeft: Readonly<Record<string, () => number | Promise<number>>>) {
    this.#clock = clock;
    this.#bytesLeft = bytesLeft;
  }

  start(): void {
    this.#timer = this.#clock.setTimer(sampleMs, () => {
      // A member that can open no more files cannot measure, and tries again.
      void Promise.allSettled(
        Object.entries(this.#bytesLeft).map(([name, measure]) => this.#sample(name, measure)),
      ).then(() => this.#timer && this.start());
    });
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  async #sample(resource: string, measure: () => number | Promise<number>): Promise<void> {
    const samples = this.#samples.get(resource) ?? [];
    this.#samples.set(resource, samples);
    if (samples.push(await measure()) > Math.max(...windows)) samples.shift();
  }
}

/**
 * Compares the most that was left in each third of the samples. What compactions and the garbage collector free again
 * does not count that way, and neither does a single step, as when caches fill.
 */
function secondsLeft(samples: readonly number[]): number {
  if (samples.length < samplesMin) return Number.POSITIVE_INFINITY;
  const length = Math.floor(samples.length / 3);
  const [first = 0, second = 0, third = 0] = [3, 2, 1].map((thirds) =>
    Math.max(...samples.slice(-thirds * length).slice(0, length)),
  );
  const shrinkage = Math.min(first - second, second - third);
  if (!(shrinkage > Math.abs(third) * noiseShare)) return Number.POSITIVE_INFINITY;
  return Math.round(((Math.max(0, samples.at(-1) ?? 0) / shrinkage) * length * sampleMs) / 1000);
}
