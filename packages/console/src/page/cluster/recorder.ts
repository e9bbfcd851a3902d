import { measurementBetween, type Reading, readingOf } from '../../measurements/measurement.ts';
import { historyIntervalMs } from '../../measurements/measurement-history.ts';
import { type Moment, type PastMeasurement, type Point, thinned, withPast } from './moments.ts';

/** After this long without a reading, in milliseconds, the members are asked for what was missed. */
const missedMsMin = 2 * historyIntervalMs;

/** etcd derives its start time from the machine's, which moves a little when the clock is adjusted. In seconds. */
const startDriftSecondsMax = 2;

/** Turns the members' metrics into the moments of the charts. */
export class Recorder {
  moments: readonly Moment[] = [];
  /** When the last metrics were read. */
  recordedMs = 0;
  #readings = new Map<string, Reading>();

  hasMissed(timeMs: number): boolean {
    return timeMs - this.recordedMs > missedMsMin;
  }

  /** No member could be read. What they have measured meanwhile can still be added. */
  addFailure(): void {
    this.add(this.recordedMs, new Map());
  }

  /**
   * @param pages the metrics of the members that have responded, by their ids
   * @param past what these members have measured themselves, oldest first
   */
  add(timeMs: number, pages: ReadonlyMap<string, string>, past: readonly PastMeasurement[] = []): void {
    const readings = new Map([...pages].map(([id, page]) => [id, readingOf(page, timeMs)]));
    const missed = past.filter((measured) => measured.timeMs > this.recordedMs);
    const points = new Map<string, Point>();
    for (const [id, before] of this.#readings) {
      const now = readings.get(id);
      const wasDown = !now || Math.abs((now.startSeconds ?? 0) - (before.startSeconds ?? 0)) > startDriftSecondsMax;
      const first = missed.find((measured) => measured.id === id);
      if (first !== undefined) {
        // A member's own measurements begin at its last start.
        if (wasDown)
          missed[missed.indexOf(first)] = { ...first, measurement: { ...first.measurement, after: 'outage' } };
      } else if (wasDown) points.set(id, { after: 'outage' });
      else points.set(id, { ...measurementBetween(before, now), ...(this.hasMissed(timeMs) && { after: 'pause' }) });
    }
    this.#readings = readings;
    this.recordedMs = timeMs;
    // The first reading of a member says nothing yet.
    this.moments = thinned([...withPast(this.moments, missed), ...(points.size > 0 ? [{ timeMs, points }] : [])]);
  }
}
