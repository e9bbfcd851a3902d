import { entryKind, readEntries, readNumber } from '../piece/entry.ts';
import { decodePiece } from '../piece/piece.ts';
import type { Reading } from '../piece/segment.ts';

export interface StoredMark {
  readonly ms: number;
  readonly revision: number;
  readonly compactRevision: number;
  /** Set if the revisions since the last mark were made at unknown times after this one. */
  readonly untimedSinceMs: number | undefined;
}

/** Reads the marks in pieces, each piece once. */
export class StoredMarks {
  readonly #reading: Reading;
  readonly #read = new Map<string, readonly StoredMark[]>();

  constructor(reading: Reading) {
    this.#reading = reading;
  }

  async of(name: string): Promise<readonly StoredMark[]> {
    const known = this.#read.get(name);
    if (known !== undefined) return known;
    const marks: StoredMark[] = [];
    for await (const block of decodePiece(await this.#reading.target.get(name), this.#reading.format, name)) {
      for (const { kind, key, value } of readEntries(block)) {
        if (kind !== entryKind.mark) continue;
        const untimedSinceMs = value.length > 16 ? readNumber(value, 16) : undefined;
        const [ms, revision, compactRevision] = [readNumber(key, 0), readNumber(value, 0), readNumber(value, 8)];
        marks.push({ ms, revision, compactRevision, untimedSinceMs });
      }
    }
    this.#read.set(name, marks);
    return marks;
  }
}
