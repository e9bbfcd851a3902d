import { BackupError } from '../backup-error.ts';
import type { Position } from '../catalog/position.ts';

/**
 * What the blocks of changes consist of. An entry has a kind (1 byte), the lengths of its key and value (4 bytes each),
 * the key and the value. It never spans two blocks.
 */
export const entryKind = {
  /** A record of the bucket `key`: etcd's own key and value. */
  record: 1,
  /**
   * Only in format 1. Key: milliseconds since the Unix epoch. Value: the newest revision at that time, and the one
   * compacted to, or 0. 8 bytes each. If it is not known to within a few seconds when the revisions since the last mark
   * were made, 8 more bytes follow: a time before all of them.
   */
  mark: 2,
  /** Selects a bucket for the following `put` and `delete`. Key: its name. Value: 1 if they are all that it has. */
  bucket: 3,
  put: 4,
  delete: 5,
  /** Only in format 1. Everything that was read at the same time has come. */
  end: 6,
  /** The following `bucket`, `put` and `delete` happen at this position. Key: revision and step, 8 bytes each. */
  position: 7,
} as const;

export type EntryKind = (typeof entryKind)[keyof typeof entryKind];

export interface BackupEntry {
  readonly kind: EntryKind;
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

const headerBytes = 9;

/** A block is full from this length on, in bytes: compressing one takes a few milliseconds. */
const blockBytes = 1024 * 1024;

/** A segment gets no further revision from this length on, in bytes. */
export const segmentBytesMax: number = 8 * 1024 * 1024;

/**
 * Entries are gathered in this many bytes, which stay in the processor's cache, and then copied together. Writing each
 * one to its block would make a put wait for memory.
 */
const gatheredBytes = 16 * 1024;

/** Collects entries in blocks. */
export class EntryBlocks {
  readonly #full: Uint8Array[] = [];
  readonly #gathered = new Uint8Array(gatheredBytes);
  #gatheredLength = 0;
  #block = Buffer.alloc(0);
  #length = 0;
  #fullBytes = 0;

  /** Length of everything added, in bytes. */
  get byteLength(): number {
    return this.#fullBytes + this.#length + this.#gatheredLength;
  }

  /** Whether the next revision belongs into another segment. */
  get isFull(): boolean {
    return this.byteLength >= segmentBytesMax;
  }

  add(kind: EntryKind, key: Uint8Array, value: Uint8Array): void {
    const length = headerBytes + key.length + value.length;
    if (this.#gatheredLength + length > gatheredBytes) this.#flush();
    if (length > gatheredBytes) {
      const at = this.#reserve(length);
      writeEntry(this.#block, at, kind, key, value);
      return;
    }
    writeEntry(this.#gathered, this.#gatheredLength, kind, key, value);
    this.#gatheredLength += length;
  }

  /** Adds finished blocks. Large ones are not copied, so do not change them afterwards. */
  append(blocks: readonly Uint8Array[]): void {
    this.#flush();
    for (const block of blocks) {
      if (block.length < blockBytes / 2) {
        this.#copy(block);
        continue;
      }
      this.#close();
      this.#full.push(block);
      this.#fullBytes += block.length;
    }
  }

  /** All blocks so far. Add nothing afterwards. */
  finish(): readonly Uint8Array[] {
    this.#flush();
    this.#close();
    return this.#full;
  }

  #flush(): void {
    this.#copy(this.#gathered.subarray(0, this.#gatheredLength));
    this.#gatheredLength = 0;
  }

  #copy(entries: Uint8Array): void {
    const at = this.#reserve(entries.length);
    this.#block.set(entries, at);
  }

  /** Returns the position of that many bytes in the current block, which may be a new one. */
  #reserve(length: number): number {
    if (this.#length + length > this.#block.length) {
      this.#close();
      this.#block = Buffer.allocUnsafe(Math.max(blockBytes, length));
    }
    this.#length += length;
    return this.#length - length;
  }

  #close(): void {
    const filled = this.#block.subarray(0, this.#length);
    // A copy does not keep the memory of the whole block.
    if (this.#length > 0) this.#full.push(this.#length < blockBytes / 2 ? new Uint8Array(filled) : filled);
    this.#fullBytes += this.#length;
    this.#length = 0;
    this.#block = Buffer.alloc(0);
  }
}

function writeEntry(out: Uint8Array, start: number, kind: EntryKind, key: Uint8Array, value: Uint8Array): void {
  out[start] = kind;
  let at = writeLength(out, writeLength(out, start + 1, key.length), value.length);
  // Keys are short, and a call of `set` would take longer.
  for (let index = 0; index < key.length; index++) out[at++] = key[index] as number;
  out.set(value, at);
}

function writeLength(block: Uint8Array, at: number, length: number): number {
  block[at] = length >>> 24;
  block[at + 1] = length >>> 16;
  block[at + 2] = length >>> 8;
  block[at + 3] = length;
  return at + 4;
}

/** Reads the entries of a block. Keys and values are views of it. */
export function* readEntries(block: Uint8Array): Generator<BackupEntry, void> {
  const view = new DataView(block.buffer, block.byteOffset, block.length);
  for (let at = 0; at < block.length;) {
    const keyStart = at + headerBytes;
    if (keyStart > block.length) throw new BackupError('damaged', 'a block of changes ends within an entry');
    const valueStart = keyStart + view.getUint32(at + 1);
    const end = valueStart + view.getUint32(at + 5);
    if (end > block.length) throw new BackupError('damaged', 'a block of changes ends within an entry');
    const kind = view.getUint8(at) as EntryKind;
    yield { kind, key: block.subarray(keyStart, valueStart), value: block.subarray(valueStart, end) };
    at = end;
  }
}

export function addPosition(entries: EntryBlocks, { revision, step }: Position): void {
  const key = Buffer.alloc(16);
  key.writeBigUInt64BE(BigInt(revision), 0);
  key.writeBigUInt64BE(BigInt(step), 8);
  entries.add(entryKind.position, key, new Uint8Array(0));
}

/** Reads a number of eight bytes. */
export function readNumber(bytes: Uint8Array, at: number): number {
  return Number(new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getBigUint64(at));
}

/** A copy of the last record in some blocks; undefined if they have none. */
export function lastRecordIn(blocks: readonly Uint8Array[]): BackupEntry | undefined {
  for (const block of blocks.toReversed()) {
    let last: BackupEntry | undefined;
    for (const entry of readEntries(block)) if (entry.kind === entryKind.record) last = entry;
    if (last !== undefined) return { ...last, key: new Uint8Array(last.key), value: new Uint8Array(last.value) };
  }
  return undefined;
}
