import { type Clock, hostTimerMsMax, type Timer } from '@quorate/ports';
import type { Account } from './account.ts';
import type { Budget, Holding } from './budget.ts';

/** Interval between checks, in milliseconds: too short for a client to request much more than it is allowed. */
const periodMs = 500;

/** A client counts as stalled after this many checks without progress. One that collects its garbage is not. */
const idleChecksMax = 6;

/** A connection, as far as these checks need it. */
export interface Reader {
  readonly account: Account;
  /** Bytes waiting for the client. */
  readonly bytesQueued: number;
  /** Whether it is added again whenever bytes wait. Then it need not be checked meanwhile. */
  readonly saysWhenWaiting?: boolean;
  readonly stats: { readonly bytesSent: number };
}

interface Budgets {
  readonly responses: Budget;
  readonly stalledResponses: Budget;
}

interface Waiting {
  readonly budget: Budget;
  readonly holding: Holding;
  /** At the last check. */
  bytesSent: number | undefined;
  /** Checks in a row at which it had read nothing. */
  idleChecks: number;
}

/**
 * Keeps unread responses from filling the memory: counts what waits for each client, and whether the client reads.
 * Without this, a client could request the whole store on any number of connections and read nothing.
 */
export class UnreadResponses {
  readonly #budgets: Budgets;
  readonly #setTimer: Clock['setTimer'];
  readonly #readers = new Set<Reader>();
  /** Of connections with unread bytes. */
  readonly #waiting = new Map<Reader, Waiting>();
  #timer: Timer | undefined;

  constructor(budgets: Budgets, setTimer: Clock['setTimer'] = setSystemTimer) {
    this.#budgets = budgets;
    this.#setTimer = setTimer;
  }

  /**
   * Checks a connection from now on, until it is deleted. Looking at 10,000 connections takes more than 10 ms, so those
   * that say when bytes wait are checked only while some do.
   */
  add(reader: Reader): void {
    this.#readers.add(reader);
    this.#schedule();
  }

  delete(reader: Reader): void {
    this.#readers.delete(reader);
    this.#forget(reader);
    if (this.#readers.size > 0) return;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** Brings the budgets up to date between two checks. */
  recount(): void {
    this.#look(false);
  }

  #schedule(): void {
    this.#timer ??= this.#setTimer(periodMs, () => {
      this.#timer = undefined;
      this.#look(true);
      if (this.#readers.size > 0) this.#schedule();
    });
  }

  #look(isCheck: boolean): void {
    const grown: { readonly holding: Holding; readonly bytesQueued: number }[] = [];
    for (const reader of this.#readers) {
      const { bytesQueued } = reader;
      if (bytesQueued === 0) {
        this.#forget(reader);
        if (reader.saysWhenWaiting === true) this.#readers.delete(reader);
        continue;
      }
      const { holding } = isCheck ? this.#check(reader) : (this.#waiting.get(reader) ?? this.#begin(reader));
      if (bytesQueued > holding.bytes) grown.push({ holding, bytesQueued });
      else holding.add(bytesQueued - holding.bytes);
    }
    // The largest first, so that it is known to be that when there are too many bytes.
    grown.sort((a, b) => b.bytesQueued - a.bytesQueued);
    for (const { holding, bytesQueued } of grown) holding.add(bytesQueued - holding.bytes);
  }

  /** Clients that have read nothing for a while have a smaller budget. */
  #check(reader: Reader): Waiting {
    const { bytesSent } = reader.stats;
    const before = this.#waiting.get(reader);
    const { responses, stalledResponses } = this.#budgets;
    const idleChecks = before?.bytesSent === bytesSent ? before.idleChecks + 1 : 0;
    const budget = idleChecks >= idleChecksMax ? stalledResponses : responses;
    const waiting = before?.budget === budget ? before : this.#begin(reader, budget);
    waiting.bytesSent = bytesSent;
    waiting.idleChecks = idleChecks;
    reader.account.isStalled = idleChecks > 0;
    return waiting;
  }

  #begin(reader: Reader, budget: Budget = this.#budgets.responses): Waiting {
    this.#forget(reader);
    const waiting: Waiting = { budget, holding: budget.holdingOf(reader.account), bytesSent: undefined, idleChecks: 0 };
    this.#waiting.set(reader, waiting);
    return waiting;
  }

  #forget(reader: Reader): void {
    this.#waiting.get(reader)?.holding.release();
    this.#waiting.delete(reader);
    reader.account.isStalled = false;
  }
}

export function setSystemTimer(delayMs: number, callback: () => void): Timer {
  const timer = setTimeout(callback, Math.min(delayMs, hostTimerMsMax)).unref();
  return { cancel: () => clearTimeout(timer) };
}
