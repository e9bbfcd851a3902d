import { entryKind, readEntries, readNumber } from '../piece/entry.ts';
import { decodePiece, type PieceFormat } from '../piece/piece.ts';
import type { BackupTarget } from '../target/backup-target.ts';

export interface StoredMark {
  readonly ms: number;
  readonly revision: number;
  readonly compactRevision: number;
  /** Set if the revisions since the last mark were made at unknown times after this one. */
  readonly untimedSinceMs: number | undefined;
}

/** Reads the marks in pieces, each piece once. */
export class StoredMarks {
  readonly #target: BackupTarget;
  readonly #format: Omit<PieceFormat, 'random'>;
  readonly #read = new Map<string, readonly StoredMark[]>();

  constructor(target: BackupTarget, format: Omit<PieceFormat, 'random'>) {
    this.#target = target;
    this.#format = format;
  }

  async of(name: string): Promise<readonly StoredMark[]> {
    const known = this.#read.get(name);
    if (known !== undefined) return known;
    const marks: StoredMark[] = [];
    for await (const block of decodePiece(await this.#target.get(name), this.#format, name)) {
      for (const { kind, key, value } of readEntries(block)) {
        if (kind !== entryKind.mark) continue;
        const untimedSinceMs = value.length > 16 ? readNumber(value, 16) : undefined;
        marks.push({
          ms: readNumber(key, 0),
          revision: readNumber(value, 0),
          compactRevision: readNumber(value, 8),
          untimedSinceMs,
        });
      }
    }
    this.#read.set(name, marks);
    return marks;
  }
}
