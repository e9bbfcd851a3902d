import { Page } from '@quorate/bbolt/pages';
import { AuthStore, Lessor } from '@quorate/member';
import { Backend } from '@quorate/mvcc-store';
import { KeyEntries, PackedVersions, WatcherSet } from '@quorate/mvcc-store/structures';
import type { Clock, Timer } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';

/** The methods that a loop over records cannot avoid, by what they count. */
const counted = {
  'keys of the index': [KeyEntries, 'isDeleted', 'main', 'key', 'compact'],
  'searches in the index': [KeyEntries, 'seek'],
  'sorted keys': [KeyEntries, 'orderedWord', 'commonWords'],
  'placed pages': [Page, 'place'],
  'records of pages': [Page, 'value'],
  'checked pages': [Page, 'validate'],
  'written records': [Backend, 'put', 'delete'],
  'keys of leases': [Lessor, 'attach', 'detach', 'lookup', 'keyCount'],
  permissions: [AuthStore, 'requireKeys'],
  events: [WatcherSet, 'append'],
  deliveries: [WatcherSet, 'deliveryFor'],
  'parts of responses': [PackedVersions, 'push'],
} as const;

export type Counter = keyof typeof counted | 'synchronous reads' | 'messages';
export type Work = Partial<Record<Counter, number>>;

/** What each count takes, in milliseconds. It is far too much, so that little data fills a turn's share of time. */
const countMs = 0.25;

/** A clock that notes the most work of each kind in one turn. Work takes time on it, as on a real one. */
export class TurnMeter implements Clock {
  readonly virtual: VirtualClock = new VirtualClock();
  #turn: Work = {};
  #largest: Work = {};
  #workedMs = 0;
  #isTurnDue = false;
  #timerMs = 0;

  monotonicMs(): number {
    return this.virtual.monotonicMs() + this.#workedMs;
  }

  wallMs(): number {
    return this.virtual.wallMs() + this.#workedMs;
  }

  /** Timers that are due at the same time share a turn. */
  setTimer(delayMs: number, callback: () => void): Timer {
    return this.virtual.setTimer(delayMs, () => {
      if (this.virtual.monotonicMs() > this.#timerMs) this.#turn = {};
      this.#timerMs = this.virtual.monotonicMs();
      callback();
    });
  }

  nextTurn(callback: () => void): void {
    if (!this.#isTurnDue) {
      this.#isTurnDue = true;
      this.virtual.nextTurn(() => {
        this.#isTurnDue = false;
        this.#turn = {};
      });
    }
    this.virtual.nextTurn(callback);
  }

  count(counter: Counter, ms: number = countMs): void {
    const count = (this.#turn[counter] ?? 0) + 1;
    this.#turn[counter] = count;
    if (count > (this.#largest[counter] ?? 0)) this.#largest[counter] = count;
    this.#workedMs += ms;
  }

  /** Resolves with the largest counts of any turn while `action` runs. Only one meter may measure at a time. */
  async measure(action: () => Promise<void>): Promise<Work> {
    const restores = Object.entries(counted).flatMap(([counter, [{ prototype }, ...names]]) =>
      names.map((name) => wrap(prototype, name, () => this.count(counter as Counter))),
    );
    [this.#turn, this.#largest] = [{}, {}];
    try {
      await action();
      return { ...this.#largest };
    } finally {
      for (const restore of restores) restore();
    }
  }
}

/** Calls `onCall` with each call of a method, until the returned function is called. */
function wrap(prototype: object, name: string, onCall: () => void): () => void {
  const methods = prototype as Record<string, (...args: unknown[]) => unknown>;
  const original = methods[name];
  if (typeof original !== 'function') throw new Error(`${prototype.constructor.name} has no method ${name} to count`);
  methods[name] = function counting(this: unknown, ...args) {
    onCall();
    return original.apply(this, args);
  };
  return () => {
    methods[name] = original;
  };
}
