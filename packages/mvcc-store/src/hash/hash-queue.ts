import { Gate, type Place } from '@quorate/scheduler';

/**
 * Computes hashes one at a time, because each reads the whole database. Requests that wait for the same revision share
 * one.
 */
export class HashQueue<Hash> {
  readonly #gate = new Gate({ sizeMax: 1 });
  readonly #waiting = new Map<number, Promise<Hash>>();

  /** Calls `compute`, now or when it is this request's turn, and resolves with its result. */
  run(revision: number, compute: () => Promise<Hash>): Promise<Hash> {
    const same = this.#waiting.get(revision);
    if (same !== undefined) return same;
    const place = this.#gate.tryEnter();
    if (place !== undefined) return computeAt(place, compute);
    const hash = this.#gate.enter().then((later) => {
      this.#waiting.delete(revision);
      return computeAt(later, compute);
    });
    this.#waiting.set(revision, hash);
    return hash;
  }
}

async function computeAt<Hash>(place: Place, compute: () => Promise<Hash>): Promise<Hash> {
  using _place = place;
  return await compute();
}
