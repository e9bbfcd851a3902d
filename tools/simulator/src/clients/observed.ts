import type { KeyValueOperation, KeyValueResponse, Observation } from '@quorate/linearizability';

/** A client's operation on the keys of one group, and its result. */
export interface KeyObservation extends Observation<KeyValueOperation, KeyValueResponse> {
  readonly client: string;
  readonly group: string;
}

/**
 * Everything that all clients together have seen: the order of their events, the responses, and the latest revision
 * that any client knows of. A later request must not return anything older than that revision.
 */
export class Observed {
  readonly operations: KeyObservation[] = [];
  /** Whether clients work as fast as their settings say. They do while faults occur, and save time otherwise. */
  isRush = false;
  #time = 0;
  #newestRevision = 1;
  #acknowledged = 0;
  readonly #refused: { readonly key: string; readonly value: string }[] = [];

  /** The next logical time. No two events share one. */
  nextMoment(): number {
    return ++this.#time;
  }

  /** The latest revision that any client knows of. */
  get newestRevision(): number {
    return this.#newestRevision;
  }

  /** The number of requests that were answered. */
  get acknowledged(): number {
    return this.#acknowledged;
  }

  /** A client got a response. */
  answered(): void {
    this.#acknowledged++;
  }

  /** A client got a response that names a revision. */
  told(revision: number): void {
    this.answered();
    this.heard(revision);
  }

  /** A client knows of a revision. */
  heard(revision: number): void {
    this.#newestRevision = Math.max(this.#newestRevision, revision);
  }

  /** A write was definitely refused. */
  refused(key: string, value: string): void {
    this.#refused.push({ key, value });
  }

  /** Refused writes. They must never appear on any member. */
  get refusedWrites(): readonly { readonly key: string; readonly value: string }[] {
    return this.#refused;
  }
}
