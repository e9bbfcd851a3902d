import { type Clock, mark } from '@quorate/ports';
import { Account, type Holding, limits, type Sharing } from '@quorate/scheduler';

/** Keeps events in memory for a client. */
export interface Keeper {
  /** Releases all that it keeps. Must not call a sink. */
  evict(): void;
}

/**
 * Counts the memory of prepared events that wait for their clients, once however many wait for the same. When there is
 * too much, those who have waited longest lose theirs.
 */
export class WaitingEvents {
  readonly #sharing: Sharing;
  readonly #clock: Clock;
  /** How many parts refer to each block of memory. */
  readonly #blocks = new Map<ArrayBufferLike, number>();
  /** The one whose client has taken something last comes last. */
  readonly #keepers = new Set<Keeper>();
  readonly #account = new Account(() => {
    this.#isDropped = true;
    this.#chargeSoon();
  });
  #holding: Holding;
  #bytes = 0;
  #isDropped = false;
  #isChargeDue = false;

  constructor(sharing: Sharing, clock: Clock) {
    this.#sharing = sharing;
    this.#clock = clock;
    this.#holding = sharing.responses.holdingOf(this.#account);
  }

  get freeBytes(): number {
    return this.#sharing.bytesMax(limits.waitingEvents) - this.#bytes;
  }

  /** Counts parts until they are released. Returns false, and counts nothing, if evicting others makes no room. */
  keep(keeper: Keeper, parts: readonly Uint8Array[]): boolean {
    this.#count(parts, 1);
    if (this.freeBytes < 0) this.#evictFor(keeper);
    if (this.freeBytes < 0) {
      this.#count(parts, -1);
      return false;
    }
    this.#keepers.add(keeper);
    return true;
  }

  /** `keepsMore`: the keeper has other parts, and is the last to lose them. */
  release(keeper: Keeper, parts: readonly Uint8Array[], keepsMore: boolean): void {
    this.#count(parts, -1);
    this.#keepers.delete(keeper);
    if (keepsMore) this.#keepers.add(keeper);
  }

  #evictFor(keeper: Keeper): void {
    for (const other of this.#keepers) {
      if (this.freeBytes >= 0) return;
      mark('prepared events are evicted');
      if (other !== keeper) other.evict();
    }
  }

  #count(parts: readonly Uint8Array[], change: 1 | -1): void {
    for (const { buffer } of parts) {
      const before = this.#blocks.get(buffer) ?? 0;
      if (before + change === 0) this.#blocks.delete(buffer);
      else this.#blocks.set(buffer, before + change);
      if (before === 0 || before + change === 0) this.#bytes += change * buffer.byteLength;
    }
    this.#chargeSoon();
  }

  /** The budget may end connections, which must not happen in the middle of a delivery. */
  #chargeSoon(): void {
    if (this.#isChargeDue) return;
    this.#isChargeDue = true;
    this.#clock.nextTurn(() => {
      if (this.#isDropped) {
        this.#isDropped = false;
        for (const keeper of [...this.#keepers]) keeper.evict();
        this.#holding = this.#sharing.responses.holdingOf(this.#account);
      }
      this.#isChargeDue = false;
      this.#holding.add(this.#bytes - this.#holding.bytes);
    });
  }
}
