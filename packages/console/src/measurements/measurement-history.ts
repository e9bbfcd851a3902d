import { chartNames, measurementBetween, type Reading, readingOf } from './measurement.ts';

/** Time between two measurements in milliseconds. */
export const historyIntervalMs = 15_000;

/** Six hours. With ten numbers of eight bytes each, they take 115 kB. */
const measurementsMax = (6 * 3_600_000) / historyIntervalMs;

/** The measurements as `/metrics/history` answers them. */
export interface HistoryResponse {
  readonly names: readonly string[];
  /** Oldest first. Each row has the measurement's age in seconds, then its values in the order of the names. */
  readonly rows: readonly (readonly (number | null)[])[];
}

const width = chartNames.length + 1;

/** The measurements of the last hours, in a fixed amount of memory. */
export class MeasurementHistory {
  readonly #values = new Float64Array(measurementsMax * width);
  #count = 0;
  #last: Reading | undefined;

  /** Adds what happened since the last call. `timeMs` comes from a clock that never jumps. */
  add(metricsText: string, timeMs: number): void {
    const reading = readingOf(metricsText, timeMs);
    const last = this.#last;
    this.#last = reading;
    if (last === undefined) return;
    const measurement = measurementBetween(last, reading);
    const start = (this.#count++ % measurementsMax) * width;
    this.#values[start] = timeMs;
    for (const [i, name] of chartNames.entries()) this.#values[start + 1 + i] = measurement[name] ?? Number.NaN;
  }

  respond(nowMs: number): HistoryResponse {
    const rows: (number | null)[][] = [];
    for (let i = Math.max(0, this.#count - measurementsMax); i < this.#count; i++) {
      const start = (i % measurementsMax) * width;
      const [timeMs = 0, ...values] = this.#values.subarray(start, start + width);
      rows.push([Math.round((nowMs - timeMs) / 1000), ...values.map(shortened)]);
    }
    return { names: chartNames, rows };
  }
}

/** Three digits are more than a chart shows. */
function shortened(value: number): number | null {
  return Number.isNaN(value) ? null : Number(value.toPrecision(3));
}
