import { type Failpoints, knob } from '@quorate/ports';
import { type Entry, EntryType } from '@quorate/protocol';
import type { Slices, Turns } from '@quorate/scheduler';

/** Batches are gathered up to this many entries, whose records one wait for the disk can bring into memory. */
const gatheredEntries = knob('gatheredEntries', 256, 1);

export interface ApplyQueueOptions {
  /**
   * Applies entries synchronously. Returns false if some are left for a later turn: then call it again with the same
   * entries.
   */
  readonly apply: (entries: readonly Entry[]) => boolean;
  readonly turns: Pick<Turns, 'runUrgently'>;
  /** Undefined if these entries can be applied; otherwise resolves when to check again. */
  readonly room: (entries: readonly Entry[]) => Promise<void> | undefined;
  readonly failpoints: Failpoints | undefined;
}

/**
 * Applies committed entries in order. Usually this happens at once. It is delayed if the database is so far behind that
 * changes would pile up in memory, while pages are fetched or watchers get a large revision, or by a failpoint. The
 * rest of the member continues in the meantime, and raft limits how many entries it hands out.
 */
export class ApplyQueue {
  readonly #options: ApplyQueueOptions;
  #last: Promise<void> = Promise.resolve();
  #waiting = 0;
  /** The last batch, while later ones may join it. They share a wait for the disk, or the queue would grow. */
  #gathered: Entry[] | undefined;
  /** Applying took so long that everything else has to run first. */
  #needsTurn = false;
  /** The last entry that has reached its failpoint. */
  #reachedIndex = 0;
  /** Set while that failpoint delays the entry. */
  #held: Promise<void> | undefined;

  constructor(options: ApplyQueueOptions) {
    this.#options = options;
  }

  /** Applies the entries if nothing delays them. Otherwise returns false, and `add` applies those that are left. */
  applyNow(entries: readonly Entry[]): boolean {
    const { apply, room } = this.#options;
    if (this.#waiting > 0 || room(entries) || this.#isHeld(entries)) return false;
    this.#needsTurn = !apply(entries);
    return !this.#needsTurn;
  }

  /** Applies the entries after all earlier ones. After a rejection the queue must not be used again. */
  add(entries: readonly Entry[]): Promise<void> {
    // Raft must learn of a change of members as soon as it is applied, or it drops the client's next one.
    const mayShare = entries.every(({ type }) => type === EntryType.EntryNormal);
    if (mayShare && this.#gathered && this.#gathered.length + entries.length <= gatheredEntries.max) {
      this.#gathered.push(...entries);
    } else if (this.#waiting++ === 0) {
      this.#last = this.#options.turns.runUrgently(this.#apply(entries));
    } else {
      const batch = [...entries];
      this.#gathered = mayShare ? batch : undefined;
      this.#last = this.#last.then(() => {
        if (this.#gathered === batch) this.#gathered = undefined;
        return this.#options.turns.runUrgently(this.#apply(batch));
      });
    }
    return this.#last;
  }

  /** Resolves when no entries are waiting. */
  async idle(): Promise<void> {
    while (this.#waiting > 0) await this.#last;
  }

  *#apply(entries: readonly Entry[]): Slices<void> {
    if (this.#needsTurn) yield;
    this.#needsTurn = false;
    yield* this.#awaitRoom(entries);
    let rest = entries;
    while (this.#isHeld(rest)) {
      const before = rest.filter(({ index }) => index < this.#reachedIndex);
      if (before.length > 0) yield* this.#applyAll(before);
      yield this.#held;
      this.#held = undefined;
      rest = rest.slice(before.length);
    }
    yield* this.#applyAll(rest);
    this.#waiting--;
  }

  *#applyAll(entries: readonly Entry[]): Slices<void> {
    while (!this.#options.apply(entries)) {
      yield;
      yield* this.#awaitRoom(entries);
    }
  }

  *#awaitRoom(entries: readonly Entry[]): Slices<void> {
    const { room } = this.#options;
    for (let wait = room(entries); wait; wait = room(entries)) yield wait;
  }

  /** Lets each entry reach its failpoint once, up to the first that is delayed. Returns whether one is. */
  #isHeld(entries: readonly Entry[]): boolean {
    const { failpoints } = this.#options;
    if (!failpoints) return false;
    for (const { type, index } of entries) {
      if (this.#held || index <= this.#reachedIndex) continue;
      this.#reachedIndex = index;
      this.#held = failpoints.hit(
        type === EntryType.EntryNormal ? 'beforeApplyOneEntryNormal' : 'beforeApplyOneConfChange',
      );
      // It is awaited only after the entries before it.
      this.#held?.catch(() => {});
    }
    return this.#held !== undefined;
  }
}
