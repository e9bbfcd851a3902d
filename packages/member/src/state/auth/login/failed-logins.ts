import type { Clock } from '@quorate/ports';
import { exponentialBackoffMs } from '@quorate/ports';
import { limits } from '@quorate/scheduler';

/** Failures are forgotten if none follows within this time, in milliseconds: a quarter of an hour. */
const memoryMs = 900_000;

/** The first pause, in milliseconds; each further failure doubles it. */
const firstPaceMs = 100;

export interface FailedLoginsLimits {
  /** Number of failures without a penalty, because people mistype. */
  readonly freeFailures: number;
  /** The longest pause between two attempts, in milliseconds. */
  readonly paceMsMax: number;
}

interface FailureCount {
  failures: number;
  /** When the next attempt may start. In monotonic milliseconds, like `touchedMs`. */
  nextMs: number;
  touchedMs: number;
}

/** Counts failures per key and determines how long the next attempt has to wait. */
export class FailedLogins {
  readonly #clock: Clock;
  readonly #limits: FailedLoginsLimits;
  /** In the order of their last update. Each takes about 150 bytes, and the least recent one is dropped first. */
  readonly #entries = new Map<string, FailureCount>();

  constructor(clock: Clock, limits: FailedLoginsLimits) {
    this.#clock = clock;
    this.#limits = limits;
  }

  get size(): number {
    return this.#entries.size;
  }

  /** When the next attempt may start, in monotonic milliseconds. If that is in the past, it may start at once. */
  startMs(key: string): number {
    return this.#entry(key)?.nextMs ?? 0;
  }

  /** Failures since the last success. */
  count(key: string): number {
    return this.#entry(key)?.failures ?? 0;
  }

  /** Whether the last attempt succeeded; false if it has been forgotten. */
  isKnown(key: string): boolean {
    return this.#entry(key)?.failures === 0;
  }

  /** Records that an attempt will start at `startMs`. The next one has to wait until after that. */
  reserve(key: string, startMs: number): void {
    const entry = this.#entry(key);
    if (entry) entry.nextMs = startMs + this.#paceMs(entry.failures);
  }

  failed(key: string): void {
    const nowMs = this.#clock.monotonicMs();
    const before = this.#entry(key);
    const failures = (before?.failures ?? 0) + 1;
    this.#set(key, {
      failures,
      nextMs: Math.max(before?.nextMs ?? 0, nowMs + this.#paceMs(failures)),
      touchedMs: nowMs,
    });
  }

  succeeded(key: string): void {
    this.#set(key, { failures: 0, nextMs: 0, touchedMs: this.#clock.monotonicMs() });
  }

  #paceMs(failures: number): number {
    const { freeFailures, paceMsMax } = this.#limits;
    return failures < freeFailures ? 0 : exponentialBackoffMs(failures - freeFailures + 1, firstPaceMs, paceMsMax);
  }

  #entry(key: string): FailureCount | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined || this.#clock.monotonicMs() - entry.touchedMs < memoryMs) return entry;
    this.#entries.delete(key);
    return undefined;
  }

  #set(key: string, entry: FailureCount): void {
    this.#entries.delete(key);
    this.#entries.set(key, entry);
    const oldest = this.#entries.size > limits.rememberedFailures.max ? this.#entries.keys().next().value : undefined;
    if (oldest !== undefined) this.#entries.delete(oldest);
  }
}
