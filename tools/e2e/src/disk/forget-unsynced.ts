// Loaded into a member before everything else (`node --import`). Keeps the member's writes in memory until they are
// synced. Killing the member then has the effect of a power cut: everything that was not synced is lost.

import fs from 'node:fs';
import { relayWalCalls } from './relay-wal-calls.ts';

relayWalCalls();

type Change = { readonly position: number; readonly bytes: Buffer } | { readonly size: number };
type Callback<T> = (error: NodeJS.ErrnoException | null, value?: T) => void;

const { fdatasync, fstat, open, read, readSync } = fs;
const { O_DSYNC = 0 } = fs.constants;

/** Unsynced changes by inode, so that they stay with a file when it is closed, reopened or renamed. */
const unsynced = new Map<number, Change[]>();

/** File descriptors whose writes are durable as soon as they return. */
const durable = new Set<number>();

function changesOf(file: number): Change[] {
  const { ino } = fs.fstatSync(file);
  const changes = unsynced.get(ino) ?? [];
  unsynced.set(ino, changes);
  return changes;
}

function sizeOf(file: number): number {
  return changesOf(file).reduce(
    (size, change) => ('size' in change ? change.size : Math.max(size, change.position + change.bytes.length)),
    fs.fstatSync(file).size,
  );
}

/** Writes directly to the file. If earlier changes to the same bytes are synced later, they must not overwrite this. */
function writeThrough(file: number, bytes: Buffer, position: number): void {
  fs.writeSync(file, bytes, 0, bytes.length, position);
  for (const change of changesOf(file)) {
    if ('size' in change) continue;
    const from = Math.max(position, change.position);
    const to = Math.min(position + bytes.length, change.position + change.bytes.length);
    if (from < to) bytes.copy(change.bytes, from - change.position, from - position, to - position);
  }
}

function write(file: number, bytes: Buffer, position: number): void {
  if (durable.has(file)) writeThrough(file, bytes, position);
  else changesOf(file).push({ position, bytes });
}

function apply(file: number): void {
  for (const change of changesOf(file).splice(0)) {
    if ('size' in change) fs.ftruncateSync(file, change.size);
    else fs.writeSync(file, change.bytes, 0, change.bytes.length, change.position);
  }
}

/** Applies unsynced changes to the bytes read at a position. Returns the number of bytes available. */
function overlay(file: number, target: Buffer, position: number, count: number): number {
  target.fill(0, count);
  for (const change of changesOf(file)) {
    if ('size' in change) target.fill(0, Math.min(target.length, Math.max(0, change.size - position)));
    else {
      const from = Math.max(position, change.position);
      // Node refuses to copy from beyond the end.
      if (from < change.position + change.bytes.length) {
        change.bytes.copy(target, from - position, from - change.position);
      }
    }
  }
  return Math.max(0, Math.min(target.length, sizeOf(file) - position));
}

const later = <T>(done: Callback<T>, value?: T) => setImmediate(done, null, value);

Object.assign(fs, {
  open(path: string, flags: number, ...rest: [number, Callback<number>] | [Callback<number>]) {
    const done = rest.at(-1) as Callback<number>;
    const mode = rest.length === 2 ? rest[0] : undefined;
    const isThere = fs.existsSync(path);
    open(path, flags, mode, (error, file) => {
      // The inode may have belonged to a deleted file.
      if (!error && !isThere) unsynced.delete(fs.fstatSync(file).ino);
      // The descriptor may have belonged to a closed file.
      if (!error && (flags & O_DSYNC) !== 0) durable.add(file);
      else durable.delete(file);
      done(error, file);
    });
  },
  write(file: number, bytes: Uint8Array, offset: number, length: number, position: number, done: Callback<number>) {
    write(file, Buffer.from(bytes.subarray(offset, offset + length)), position);
    later(done, length);
  },
  writev(file: number, pieces: readonly Uint8Array[], position: number, done: Callback<number>) {
    const bytes = Buffer.concat(pieces);
    write(file, bytes, position);
    later(done, bytes.length);
  },
  ftruncate(file: number, size: number, done: Callback<void>) {
    changesOf(file).push({ size });
    later(done);
  },
  fdatasync(file: number, done: Callback<void>) {
    apply(file);
    fdatasync(file, done);
  },
  fstat(file: number, done: Callback<fs.Stats>) {
    fstat(file, (error, stats) => {
      if (stats?.isFile()) stats.size = sizeOf(file);
      done(error, stats);
    });
  },
  read(file: number, target: Buffer, offset: number, length: number, position: number, done: Callback<number>) {
    read(file, target, offset, length, position, (error, count) => {
      const part = Buffer.from(target.buffer, target.byteOffset + offset, length);
      done(error, error ? 0 : overlay(file, part, position, count));
    });
  },
  readSync(file: number, target: Buffer, offset: number, length: number, position: number): number {
    const count = readSync(file, target, offset, length, position);
    return overlay(file, Buffer.from(target.buffer, target.byteOffset + offset, length), position, count);
  },
});
