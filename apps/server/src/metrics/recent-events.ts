import { type Clock, Periodic } from '@quorate/ports';
import { type RecentEvent, recentEventMinutes } from '@quorate/protocol/conventions';
import { gauges } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

const sampleMs = 10_000;

/** Counts events within their windows. `doctor` looks only once, so it cannot tell from a counter when they were. */
export class RecentEvents implements MetricGroup {
  readonly families: MetricGroup['families'] = [
    gauges('quorate_recent_events', 'Events within the time for which their kind is reported.', () =>
      this.#sample().map(({ event, steps }) => [{ event }, steps.reduce((sum, { added }) => sum + added, 0)]),
    ),
  ];
  readonly #clock: Clock;
  readonly #periodic: Periodic;
  readonly #kinds: {
    event: RecentEvent;
    count: () => number;
    counted: number;
    steps: { atMs: number; added: number }[];
  }[];

  /** `counts` says how often each event has happened since the start. */
  constructor(clock: Clock, counts: Readonly<Record<RecentEvent, () => number>>) {
    this.#clock = clock;
    this.#periodic = new Periodic(clock);
    this.#kinds = (Object.keys(counts) as RecentEvent[]).map((event) => ({
      event,
      count: counts[event],
      counted: 0,
      steps: [],
    }));
  }

  start(): void {
    this.#periodic.every(sampleMs, () => this.#sample());
  }

  stop(): void {
    this.#periodic.stop();
  }

  #sample() {
    const atMs = this.#clock.monotonicMs();
    for (const kind of this.#kinds) {
      const added = kind.count() - kind.counted;
      kind.counted += added;
      kind.steps = kind.steps.filter((step) => atMs - step.atMs < recentEventMinutes[kind.event] * 60_000);
      if (added > 0) kind.steps.push({ atMs, added });
    }
    return this.#kinds;
  }
}
