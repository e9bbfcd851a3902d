import type { ActivityPrefix } from '@quorate/protocol';
import { weightOf } from '@quorate/protocol/conventions';
import { keyBytesMax } from './request-keys.ts';

/** A prefix has this many slots to choose from. A flood of rare prefixes then churns only the lightest of them. */
const ways = 4;

/** Slots of a table, a power of two. Many times more than are ever shown; they take 0.4 MB. */
const slotCount = 1024;

class Slot {
  readonly bytes = new Uint8Array(keyBytesMax);
  length = 0;
  hash = 0;
  reads = 0;
  writes = 0;
  receivedBytes = 0;
  sentBytes = 0;

  get weight(): number {
    return weightOf(this.reads + this.writes, this.receivedBytes + this.sentBytes);
  }

  holds(key: Uint8Array, length: number): boolean {
    const { bytes } = this;
    if (length !== this.length) return false;
    for (let i = 0; i < length; i++) if (bytes[i] !== key[i]) return false;
    return true;
  }

  clear(): void {
    this.reads = 0;
    this.writes = 0;
    this.receivedBytes = 0;
    this.sentBytes = 0;
  }
}

/**
 * Counts traffic by prefix in fixed memory, like a set-associative cache: a new prefix replaces the lightest one in its
 * set, whose counts are lost. Busy prefixes stay, however many others there are.
 */
export class PrefixTable {
  /** Filled on demand, and then reused. */
  readonly #slots = new Array<Slot | undefined>(slotCount).fill(undefined);
  #latest = new Slot();

  constructor() {
    // Not in the table, so it must never match.
    this.#latest.length = -1;
  }

  /** Counts traffic for the first `length` bytes of a key. */
  count(key: Uint8Array, length: number, isWrite: boolean, requests: number, received: number, sent: number): void {
    // Requests of one client arrive together, and mostly share their prefix.
    if (!this.#latest.holds(key, length)) this.#latest = this.#slotOf(key, length);
    const slot = this.#latest;
    if (isWrite) slot.writes += requests;
    else slot.reads += requests;
    slot.receivedBytes += received;
    slot.sentBytes += sent;
  }

  *entries(): Iterable<ActivityPrefix> {
    for (const slot of this.#slots) {
      if (slot === undefined || slot.weight === 0) continue;
      const { reads, writes, receivedBytes, sentBytes } = slot;
      yield { prefix: slot.bytes.slice(0, slot.length), reads, writes, receivedBytes, sentBytes, parts: [] };
    }
  }

  clear(): void {
    for (const slot of this.#slots) slot?.clear();
  }

  #slotOf(key: Uint8Array, length: number): Slot {
    // FNV-1a, cut to the 30 bits that fit into a small integer of V8.
    let hash = 0x811c9dc5 | 0;
    for (let i = 0; i < length; i++) hash = Math.imul(hash ^ (key[i] as number), 0x01000193);
    hash = (hash ^ (hash >>> 15)) & 0x3fffffff;
    const first = (hash * ways) & (slotCount - 1);
    let lightest: Slot | undefined;
    for (let index = first; index < first + ways; index++) {
      const slot = this.#slots[index];
      if (slot === undefined) {
        lightest = this.#slots[index] = new Slot();
        break;
      }
      if (slot.hash === hash && slot.holds(key, length)) return slot;
      if (lightest === undefined || slot.weight < lightest.weight) lightest = slot;
    }
    const slot = lightest as Slot;
    for (let i = 0; i < length; i++) slot.bytes[i] = key[i] as number;
    slot.length = length;
    slot.hash = hash;
    slot.clear();
    return slot;
  }
}
