import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { NodeDisk } from '@quorate/node-ports';
import { freeBytesNowIn } from '@quorate/node-ports/process';
import type { DiskFile } from '@quorate/ports';
import { badArguments } from '../../ctl-error.ts';
import { humanBytes } from '../../text/humanize.ts';
import { emptyReport, type Report } from './report.ts';

/**
 * Bytes that stay free for etcd's log, besides room to defragment its database. Volumes with different device numbers
 * can share their space, so this applies to every disk.
 */
const spareBytes = 512 * 1024 ** 2;

const fileNames = ['shadow.db', 'shadow.db.part', 'shadow.json.part', 'shadow.lock'];

/** The private folder with the shadow's database and report. Nothing else in it is touched. */
export class ScratchFolder {
  readonly databasePath: string;
  readonly reportPath: string;
  readonly #path: string;
  readonly #lock: DiskFile;
  readonly #bytesMax: number;

  private constructor(path: string, lock: DiskFile, bytesMax: number) {
    this.databasePath = `${path}/shadow.db`;
    this.reportPath = `${path}/shadow.json`;
    this.#path = path;
    this.#lock = lock;
    this.#bytesMax = bytesMax;
  }

  static async open(given: string, etcdFolders: readonly string[], bytesMax: number): Promise<ScratchFolder> {
    const path = existsSync(given) ? realpathSync(given) : resolve(realpathSync(dirname(given)), basename(given));
    if (etcdFolders.some((folder) => `${path}/`.startsWith(`${realpathSync(folder)}/`))) {
      throw badArguments(`${path} is among etcd's files: choose another --scratch-dir`);
    }
    mkdirSync(path, { recursive: true, mode: 0o700 });
    const { uid, mode } = statSync(path);
    if (uid !== process.getuid?.() || (mode & 0o022) !== 0) {
      throw badArguments(`other users can write to ${path}: choose a --scratch-dir that does not exist yet`);
    }
    const lock = await new NodeDisk().open(`${path}/shadow.lock`, 'create');
    await lock.lock().catch((error: Error & { code?: string }) => {
      throw error.code === 'locked' ? badArguments(`another shadow uses ${path}: choose another --scratch-dir`) : error;
    });
    return new ScratchFolder(path, lock, bytesMax);
  }

  /** The report of a run that was killed or kept, or else an empty one. */
  load(clusterId: string): Report {
    const path = this.reportPath;
    if (!existsSync(path)) return emptyReport(clusterId);
    try {
      const report = JSON.parse(readFileSync(path, 'utf8')) as Report;
      const isWhole = Object.entries(emptyReport('')).every(
        ([name, value]) => typeof report[name as keyof Report] === typeof value,
      );
      if (isWhole && report.clusterId === clusterId) return report;
    } catch {
      // The advice is the same.
    }
    throw badArguments(`${path} is not a report about this cluster: delete it, or choose another --scratch-dir`);
  }

  save(report: Report): void {
    writeFileSync(`${this.#path}/shadow.json.part`, JSON.stringify(report), { mode: 0o600, flush: true });
    renameSync(`${this.#path}/shadow.json.part`, this.reportPath);
  }

  /** Says why the database may not have this size, of which `missingBytes` are not written yet, if it may not. */
  refusalOf(sizeBytes: number, missingBytes = 0): string | undefined {
    if (sizeBytes > this.#bytesMax) return `the database has ${humanBytes(sizeBytes)}: raise --disk-limit`;
    const neededBytes = missingBytes + sizeBytes + spareBytes;
    if (freeBytesNowIn(this.#path) >= neededBytes) return undefined;
    return `${this.#path} needs ${humanBytes(neededBytes)} of free space, in case etcd shares it: choose another --scratch-dir`;
  }

  /** Removes the files, except for what is to be kept. */
  async close(kept: Report | undefined, keepsDatabase: boolean): Promise<void> {
    if (kept) this.save(kept);
    else rmSync(this.reportPath, { force: true });
    if (!keepsDatabase) for (const name of fileNames) rmSync(`${this.#path}/${name}`, { force: true });
    await this.#lock.close();
    // It may be a mount point.
    await new NodeDisk().removeIfEmpty(this.#path).catch(() => {});
  }
}
