import { startsWith } from '@quorate/protocol/conventions';
import type { Computation } from '@quorate/scheduler';
import type { KeyEntries } from '../tree-index/key-entries.ts';
import type { IndexMeters, TreeIndex } from '../tree-index/tree-index.ts';
import { storedBytes, storedBytesAt } from './stored-bytes.ts';
import { spanOfPrefix, visitInSlices } from './visit-in-slices.ts';

/** Keeps count of what the keys with a few prefixes take in the database, with their history. Prefixes may overlap. */
export class PrefixMeters implements IndexMeters {
  /** In the order of the prefixes. */
  readonly bytes: number[] = [];
  readonly #entries: KeyEntries;
  readonly #prefixes: readonly Uint8Array[];

  private constructor(entries: KeyEntries, prefixes: readonly Uint8Array[]) {
    this.#entries = entries;
    this.#prefixes = prefixes;
  }

  /** Counts the keys of an index that is not in use yet, in slices, and sets its meters. */
  static *attach(index: TreeIndex, prefixes: readonly Uint8Array[]): Computation<void> {
    const meters = new PrefixMeters(index.entries, prefixes);
    for (const prefix of prefixes) {
      let bytes = 0;
      yield* visitInSlices(index, spanOfPrefix(prefix), (slice) => {
        for (const entry of slice) bytes += storedBytes(index.entries, entry);
      });
      meters.bytes.push(bytes);
    }
    index.meters = meters;
  }

  addLatest(entry: number): void {
    this.#change(entry, latestBytes, 1);
  }

  add(entry: number): void {
    this.#change(entry, storedBytes, 1);
  }

  subtract(entry: number): void {
    this.#change(entry, storedBytes, -1);
  }

  #change(entry: number, bytesOf: (entries: KeyEntries, entry: number) => number, sign: 1 | -1): void {
    const entries = this.#entries;
    const memory = entries.keyMemory(entry);
    const start = entries.keyStart(entry);
    const end = start + entries.keyBytes(entry);
    for (let at = 0; at < this.#prefixes.length; at++) {
      if (!startsWith(memory, start, end, this.#prefixes[at] as Uint8Array)) continue;
      this.bytes[at] = (this.bytes[at] as number) + sign * bytesOf(entries, entry);
    }
  }
}

function latestBytes(entries: KeyEntries, entry: number): number {
  return storedBytesAt(entries, entry, entries.count(entry) - 1);
}
