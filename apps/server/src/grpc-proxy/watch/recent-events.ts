import type { Follower } from './follower.ts';

/** Events that a member sent in one response. All events of a revision are in the same batch. */
export interface EventBatch {
  /** The revision in the response's header. */
  readonly revision: number;
  readonly events: readonly Uint8Array[];
  /** The revision of each event, in ascending order. */
  readonly revisions: readonly number[];
}

/** What the events of all ranges take together. */
export interface EventMemory {
  bytes: number;
  bytesMax: number;
}

/**
 * The latest events of a range. Followers that pause briefly or join slightly late find missed events here, so none of
 * them needs its own queue.
 */
export class RecentEvents {
  readonly #batches: EventBatch[] = [];
  readonly #bytesMax: number;
  readonly #all: EventMemory;
  #bytes = 0;
  /** No events are missing from this revision on. */
  coveredFrom: number;

  constructor(coveredFrom: number, bytesMax: number, all: EventMemory) {
    this.#all = all;
    this.coveredFrom = coveredFrom;
    this.#bytesMax = bytesMax;
  }

  get isFull(): boolean {
    return this.#batches.length > 0 && (this.#bytes > this.#bytesMax || this.#all.bytes > this.#all.bytesMax);
  }

  add(batch: EventBatch): void {
    this.#batches.push(batch);
    this.#count(bytesOf(batch));
  }

  /** Drops the oldest batch. */
  drop(): void {
    const batch = this.#batches.shift();
    if (batch === undefined) return;
    this.#count(-bytesOf(batch));
    this.coveredFrom = lastRevision(batch) + 1;
  }

  clear(): void {
    while (this.#batches.length > 0) this.drop();
  }

  /** Drops everything, because events before this revision are no longer available. */
  restart(coveredFrom: number): void {
    this.clear();
    this.coveredFrom = coveredFrom;
  }

  /** Delivers all events that a follower has not received yet, as long as it accepts them. */
  feed(follower: Follower): void {
    let index = this.#batches.length;
    while (index > 0 && lastRevision(this.#batches[index - 1]) >= follower.next) index--;
    const { revisionMax = Number.POSITIVE_INFINITY } = follower;
    for (; index < this.#batches.length && follower.isOpen; index++) {
      const { revision, events, revisions } = this.#batches[index] as EventBatch;
      const first = revisions.findIndex((each) => each >= follower.next);
      const last = revisions.findLastIndex((each) => each <= revisionMax);
      if (last < first) return;
      follower.next = (revisions[last] as number) + 1;
      // Followers that get the whole batch share the same array, so that it is encoded only once.
      const isWhole = first === 0 && last === events.length - 1;
      follower.events(Math.min(revision, revisionMax), isWhole ? events : events.slice(first, last + 1));
    }
  }

  /** Whether there are events in the revisions from `first` to `last`. */
  has(first: number, last: number): boolean {
    for (let index = this.#batches.length - 1; index >= 0 && lastRevision(this.#batches[index]) >= first; index--) {
      if (this.#batches[index]?.revisions.some((each) => each >= first && each <= last)) return true;
    }
    return false;
  }

  #count(bytes: number): void {
    this.#bytes += bytes;
    this.#all.bytes += bytes;
  }
}

export function lastRevision(batch: EventBatch | undefined): number {
  return batch?.revisions.at(-1) ?? 0;
}

function bytesOf({ events }: EventBatch): number {
  return events.reduce((sum, event) => sum + event.length, 0);
}
