import {
  closeSync,
  existsSync,
  fstatSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { LogRotation } from '../config/server-config.ts';
import { LineWriter, type LogOutput, type Loss } from './line-writer.ts';

const dayMs = 86_400_000;

/**
 * A log file that is renamed before it exceeds its maximum size. The new name contains the time
 * (`quorate-2026-01-02T03-04-05.678.log`). Old files are removed by number and age. If the file is deleted, it is
 * created again.
 */
export class RotatingFile implements LogOutput {
  readonly #path: string;
  readonly #rotation: LogRotation;
  readonly #nowMs: () => number;
  #descriptor: number;
  #writer: LineWriter;
  #size: number;

  constructor(path: string, rotation: LogRotation, nowMs: () => number = Date.now) {
    this.#path = path;
    this.#rotation = rotation;
    this.#nowMs = nowMs;
    this.#descriptor = openSync(path, 'a', 0o600);
    this.#writer = new LineWriter(this.#descriptor, true);
    this.#size = fstatSync(this.#descriptor).size;
  }

  write(lines: string): Loss | undefined {
    try {
      // Lines would still be accepted, and nobody could read them.
      const file = fstatSync(this.#descriptor);
      if (file.nlink === 0 && file.isFile()) this.#open();
    } catch (error) {
      return { lines: lines.split('\n').length - 1, error: `the file was deleted: ${(error as Error).message}` };
    }
    const length = Buffer.byteLength(lines);
    if (this.#size > 0 && this.#size + length > this.#rotation.sizeBytesMax) this.#putAside();
    const loss = this.#writer.write(lines);
    // Lost lines must not count, or empty files would take the place of the old ones.
    if (loss === undefined) this.#size += length;
    return loss;
  }

  close(): void {
    closeSync(this.#descriptor);
  }

  /**
   * Rotates the file. If that fails because the disk is full or read-only, logging continues in the open file under its
   * latest name, because the log must not end the member.
   */
  #putAside(): void {
    // Whether or not this succeeds, the next attempt follows after another full file.
    this.#size = 0;
    try {
      const backup = this.#freeBackupPath();
      // The file is missing if the previous attempt failed after renaming it.
      const isThere = existsSync(this.#path);
      if (isThere) renameSync(this.#path, backup);
      this.#open();
      if (isThere && this.#rotation.compress) compress(backup);
      this.#removeOld();
    } catch {
      // There is no other place to report the error.
    }
  }

  /** The old file is only closed once the new one is open. Otherwise its descriptor could soon be the database's. */
  #open(): void {
    const descriptor = openSync(this.#path, 'a', 0o600);
    closeSync(this.#descriptor);
    this.#descriptor = descriptor;
    this.#writer = new LineWriter(descriptor, true);
    this.#size = fstatSync(descriptor).size;
  }

  /** Two rotations in the same millisecond must not overwrite each other's file. */
  #freeBackupPath(): string {
    const taken = new Set(readdirSync(dirname(this.#path)));
    for (let atMs = this.#nowMs(); ; atMs++) {
      const name = this.#backupName(atMs);
      if (!taken.has(name) && !taken.has(`${name}.gz`)) return join(dirname(this.#path), name);
    }
  }

  #backupName(atMs: number): string {
    const offsetMs = this.#rotation.localTime ? new Date(atMs).getTimezoneOffset() * 60_000 : 0;
    const stamp = new Date(atMs - offsetMs).toISOString().slice(0, -1).replaceAll(':', '-');
    const extension = extname(this.#path);
    return `${basename(this.#path, extension)}-${stamp}${extension}`;
  }

  #removeOld(): void {
    const { backupsMax, ageDaysMax } = this.#rotation;
    const folder = dirname(this.#path);
    const extension = extname(this.#path);
    const prefix = `${basename(this.#path, extension)}-`;
    const backups = readdirSync(folder)
      .filter((name) => name.startsWith(prefix) && /^\d{4}-\d\d-\d\dT/.test(name.slice(prefix.length)))
      .sort()
      .reverse();
    backups.forEach((name, index) => {
      const tooMany = backupsMax > 0 && index >= backupsMax;
      const tooOld = ageDaysMax > 0 && this.#nowMs() - statSync(join(folder, name)).mtimeMs > ageDaysMax * dayMs;
      if (tooMany || tooOld) rmSync(join(folder, name));
    });
  }
}

/** Compresses a rotated file. If there is no room for the compressed file, the original is kept. */
function compress(path: string): void {
  const compressed = `${path}.gz`;
  try {
    writeFileSync(compressed, gzipSync(readFileSync(path)), { mode: 0o600 });
  } catch {
    rmSync(compressed, { force: true });
    return;
  }
  rmSync(path);
}
