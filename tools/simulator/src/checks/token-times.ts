import type { Life } from '../cluster/member-life.ts';
import type { Settings } from '../run/settings.ts';

/** When a member has last extended a token, at the earliest and at the latest, in true milliseconds. */
export interface TokenUse {
  earliestMs: number;
  latestMs: number;
  /** Calls that are under way, and may extend it at any time. */
  calls: number;
}

/** Knows which tokens each member must still know. It learns them from the log, and forgets those that are not used. */
export class TokenTimes {
  readonly #uses = new WeakMap<Life, Map<number, TokenUse>>();
  readonly #settings: Settings;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** A member has applied the login at an index. */
  learned(life: Life, index: number, nowMs: number): void {
    const uses = this.#uses.get(life) ?? new Map<number, TokenUse>();
    this.#uses.set(life, uses.set(index, { earliestMs: nowMs, latestMs: nowMs, calls: 0 }));
  }

  /** With another database, a member may forget all tokens. */
  restored(life: Life): void {
    this.#uses.delete(life);
  }

  of(life: Life, index: number): TokenUse | undefined {
    return this.#uses.get(life)?.get(index);
  }

  hasExpired({ latestMs, calls }: TokenUse, nowMs: number): boolean {
    return calls === 0 && (nowMs - latestMs) * (1 - this.#settings.driftMax) > this.#settings.tokenTtlMs + 1;
  }

  mayHaveExpired({ earliestMs }: TokenUse, nowMs: number): boolean {
    return (nowMs - earliestMs) * (1 + this.#settings.driftMax) > this.#settings.tokenTtlMs - 1;
  }
}
