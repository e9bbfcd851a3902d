import type { Clock, Timer } from '@quorate/ports';
import type { VirtualClock } from '@quorate/ports/simulated';

export const minuteMs = 60_000;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;
/** Kubernetes compacts as often as this. */
export const periodMs: number = 5 * minuteMs;

/**
 * The time of the processes that write and verify backups. It remembers what the wall clock has shown. In calm hours,
 * their timers fire only once a period, which makes a month affordable.
 */
export class Calendar implements Clock {
  /** How far the wall clock is from the true date. */
  errorMs = 0;
  readonly #truth: VirtualClock;
  /** From each true time on, the wall clock was ahead of it by `offsetMs`. */
  readonly #eras: { readonly fromMs: number; readonly offsetMs: number }[];
  readonly #calms: { readonly fromMs: number; readonly toMs: number }[] = [];

  constructor(truth: VirtualClock) {
    this.#truth = truth;
    this.#eras = [{ fromMs: 0, offsetMs: truth.wallMs() }];
  }

  get isCalm(): boolean {
    return this.monotonicMs() < (this.#calms.at(-1)?.toMs ?? 0);
  }

  monotonicMs(): number {
    return this.#truth.monotonicMs();
  }

  wallMs(): number {
    return this.wallMsAt(this.monotonicMs());
  }

  nextTurn(callback: () => void): void {
    this.#truth.nextTurn(callback);
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    const nowMs = this.monotonicMs();
    const slowMs = this.isCalm ? Math.ceil((nowMs + delayMs) / periodMs) * periodMs - nowMs : delayMs;
    return this.#truth.setTimer(slowMs, callback);
  }

  calmUntil(toMs: number): void {
    this.#calms.push({ fromMs: this.monotonicMs(), toMs });
  }

  wasCalm(fromMs: number, toMs: number): boolean {
    return this.#calms.some((calm) => calm.fromMs <= toMs && fromMs <= calm.toMs);
  }

  step(byMs: number): void {
    this.errorMs += byMs;
    this.#eras.push({ fromMs: this.monotonicMs(), offsetMs: (this.#eras.at(-1)?.offsetMs ?? 0) + byMs });
  }

  hasStepped(fromMs: number, toMs: number): boolean {
    return this.#eras.slice(1).some((era) => fromMs <= era.fromMs && era.fromMs <= toMs);
  }

  /** Whether the wall clock was set after a true time, and has then shown a time in a range. */
  hasReturned(afterMs: number, fromWallMs: number, toWallMs: number): boolean {
    return this.#eras.some(({ fromMs, offsetMs }, at) => {
      const toMs = this.#eras[at + 1]?.fromMs ?? this.monotonicMs();
      return fromMs >= afterMs && fromMs + offsetMs <= toWallMs && fromWallMs <= toMs + offsetMs;
    });
  }

  wallMsAt(trueMs: number): number {
    return Math.floor(trueMs + (this.#eras.findLast(({ fromMs }) => fromMs <= trueMs)?.offsetMs ?? 0));
  }

  /** The true times at which the wall clock showed a time, or was within `slackMs` of it, or jumped over it. */
  trueTimesOf(wallMs: number, slackMs: number): number[] {
    return this.#eras.flatMap(({ fromMs, offsetMs }, at) => {
      const next = this.#eras[at + 1];
      const [trueMs, toMs] = [wallMs - offsetMs, next?.fromMs ?? this.monotonicMs()];
      const isShown = fromMs - slackMs <= trueMs && trueMs <= toMs + slackMs;
      const isSkipped = next !== undefined && trueMs > toMs && wallMs < toMs + next.offsetMs;
      return isShown || isSkipped ? [Math.min(Math.max(fromMs, trueMs), toMs)] : [];
    });
  }
}
