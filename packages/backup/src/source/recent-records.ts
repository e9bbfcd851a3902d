import { mainOf } from '@quorate/protocol/conventions';
import { EntryBlocks, entryKind, readEntries, segmentBytesMax } from '../object/entry.ts';

/** Records of consecutive revisions, ready for a segment. */
export interface RecentGroup {
  /** The revision before the first one. */
  readonly after: number;
  readonly to: number;
  readonly blocks: readonly Uint8Array[];
}

interface OpenGroup {
  readonly after: number;
  to: number;
  readonly entries: EntryBlocks;
}

/**
 * Copies records as they are written, until they are backed up. That costs much less than reading them back from the
 * database, and a compaction cannot remove them before they are stored.
 */
export class RecentRecords {
  readonly #bytesMax: number;
  readonly #groupBytes: number;
  /** Oldest first. */
  #full: RecentGroup[] = [];
  #open: OpenGroup | undefined;
  /** A revision that is too large to be kept. */
  #skipped = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
    this.#groupBytes = Math.min(segmentBytesMax, bytesMax / 4);
  }

  add(key: Uint8Array, value: Uint8Array): void {
    const revision = mainOf(key);
    let open = this.#open;
    if (open !== undefined && (open.entries.byteLength >= this.#groupBytes || revision > open.to + 1)) {
      open = this.#makeRoom(open, revision);
    }
    if (open === undefined) {
      if (revision === this.#skipped) return;
      open = { after: revision - 1, to: revision, entries: new EntryBlocks() };
      this.#open = open;
    }
    open.to = revision;
    open.entries.add(entryKind.record, key, value);
  }

  /** The newest revision in a group that is full; 0 if there is none. */
  get fullTo(): number {
    return this.#full.at(-1)?.to ?? 0;
  }

  /**
   * The records that follow a revision, at most as many as fit into a segment; undefined if they are not here. Call
   * it and {@link contains} only between two revisions.
   */
  following(after: number): RecentGroup | undefined {
    if (this.#open !== undefined && this.#open.after <= after && this.#open.to > after) this.#close(this.#open);
    return this.#full.find((group) => group.after <= after && group.to > after);
  }

  contains(key: Uint8Array, value: Uint8Array): boolean {
    const blocks = this.following(mainOf(key) - 1)?.blocks ?? [];
    for (const block of blocks) {
      for (const entry of readEntries(block)) {
        if (Buffer.compare(entry.key, key) === 0) return Buffer.compare(entry.value, value) === 0;
      }
    }
    return false;
  }

  /** Drops what nobody needs any more: the groups up to a revision. */
  forget(to: number): void {
    this.#full = this.#full.filter((group) => group.to > to);
    if (this.#open !== undefined && this.#open.to <= to) this.#open = undefined;
  }

  /** Only a revision's last record can end a group. */
  #makeRoom(open: OpenGroup, revision: number): OpenGroup | undefined {
    if (revision > open.to) {
      this.#close(open);
      return undefined;
    }
    if (open.entries.byteLength < this.#bytesMax) return open;
    this.#skipped = revision;
    this.#open = undefined;
    return undefined;
  }

  #close({ after, to, entries }: OpenGroup): void {
    this.#full.push({ after, to, blocks: entries.finish() });
    this.#open = undefined;
    let bytes = 0;
    const first = this.#full.findLastIndex(({ blocks }) => {
      bytes += blocks.reduce((sum, { length }) => sum + length, 0);
      return bytes > this.#bytesMax;
    });
    this.#full.splice(0, first + 1);
  }
}
