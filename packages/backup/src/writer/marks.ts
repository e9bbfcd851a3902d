import { type EntryBlocks, entryKind } from '../piece/entry.ts';
import type { BackupSource } from '../source/backup-source.ts';

/** From this number of marks on, every other one is dropped. */
const marksMax = 4096;

/** Changes count as timed if they were seen within this many milliseconds. */
const timedMsMax = 3000;

interface Mark {
  readonly ms: number;
  readonly revision: number;
  readonly compactRevision: number;
  /** When an older revision was last seen, and which; undefined if none was. */
  readonly before: Seen | undefined;
}

/** The newest revision at a time. */
export interface Seen {
  readonly ms: number;
  readonly revision: number;
}

/** Remembers which revisions were the newest and the compacted one at a time, so that it can be restored. */
export class Marks {
  #marks: Mark[] = [];
  #seen: Seen | undefined;

  /** When the oldest revision after `after` was seen; undefined if there is none. */
  firstAfterMs(after: number): number | undefined {
    return this.#marks.find(({ revision }) => revision > after)?.ms;
  }

  /** The newest revision that was seen before a time; 0 if there is none. */
  newestBefore(ms: number): number {
    return this.#marks.findLast((mark) => mark.ms < ms)?.revision ?? 0;
  }

  /** Notes where the source is. */
  note({ revision, compactRevision, seen }: BackupSource, nowMs: number): void {
    const ms = seen?.toMs ?? nowMs;
    const [last, before] = [this.#marks.at(-1), this.#seen];
    this.#seen = { ms: seen?.fromMs ?? nowMs, revision };
    if (last?.revision === revision && last.compactRevision === compactRevision) return;
    this.#marks.push({ ms, revision, compactRevision, before });
    if (this.#marks.length <= marksMax) return;
    // While the target does not respond, old moments become less exact instead of using more memory.
    this.#marks = this.#marks.flatMap((mark, index, all) =>
      index % 2 === 0 ? [{ ...mark, before: (all[index - 1] ?? mark).before }] : [],
    );
  }

  /** Adds the marks up to a revision, and the next one if it is the first that follows what is `stored`. */
  addTo(entries: EntryBlocks, to: number, stored: Seen): void {
    const first = this.#marks.find(({ revision }) => revision > stored.revision);
    for (const mark of this.#marks) {
      const { ms, revision, compactRevision, before } = mark;
      const followsUnseen = mark === first && (before === undefined || before.revision > stored.revision);
      const sinceMs = followsUnseen ? stored.ms : (before?.ms ?? ms);
      const untimed = ms - sinceMs > timedMsMax ? [sinceMs] : [];
      if (revision > to && (mark !== first || untimed.length === 0)) return;
      entries.add(entryKind.mark, eightBytes(ms), eightBytes(revision, compactRevision, ...untimed));
    }
  }

  /** Forgets the marks up to a revision. */
  forget(to: number): void {
    this.#marks = this.#marks.filter(({ revision }) => revision > to);
  }
}

function eightBytes(...numbers: readonly number[]): Uint8Array {
  const bytes = Buffer.alloc(8 * numbers.length);
  for (const [index, number] of numbers.entries()) bytes.writeBigUInt64BE(BigInt(Math.trunc(number)), 8 * index);
  return bytes;
}
