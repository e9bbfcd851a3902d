import { historyIntervalMs, MeasurementHistory, measuredMetrics } from '@quorate/console';
import type { HttpHandler } from '@quorate/grpc-server';
import type { Clock, Logger, Timer } from '@quorate/ports';
import { type MetricGroup, MetricRegistry } from './metric-registry.ts';

/** Measures this member regularly, so that the charts of the console have a past when it is opened. */
export class MetricsHistory {
  readonly #registry: MetricRegistry;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #history = new MeasurementHistory();
  #timer: Timer | undefined;

  constructor(groups: readonly MetricGroup[], clock: Clock, logger: Logger) {
    this.#registry = new MetricRegistry(groups);
    this.#clock = clock;
    this.#logger = logger;
  }

  start(): void {
    try {
      this.#history.add(this.#registry.text(measuredMetrics), this.#clock.monotonicMs());
    } catch (error) {
      // Some figures are read from files, and the process may be unable to open more.
      this.#logger.warn('failed to measure this member for the console', { error });
    }
    this.#timer = this.#clock.setTimer(historyIntervalMs, () => this.start());
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Answers `/metrics/history`. */
  readonly handle: HttpHandler = () => ({
    status: 200,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(this.#history.respond(this.#clock.monotonicMs())),
  });
}
