import { isDeepStrictEqual } from 'node:util';
import { type Disk, DiskError, type DiskFile, knob, recoveryAdvice } from '@quorate/ports';
import type { DatabaseOptions, OpeningScan, OpenReport } from '../api/options.ts';
import type { ReadTransaction } from '../api/transaction.ts';
import { DatabaseError, damagedFile } from '../database-error.ts';
import { initialPages, pageSizeDefault, pageSizeMax, pageSizeMin } from '../format/layout.ts';
import type { Meta } from '../format/meta.ts';
import type { PageBitmap } from '../pages/page-bitmap.ts';
import { Reader } from '../transaction/reader.ts';
import { PageReader } from '../walk/page-reader.ts';
import { walkTree } from '../walk/walk-tree.ts';
import { createFile, directoryOf } from './create-file.ts';
import { PageStore } from './page-store.ts';
import { readFreelist } from './read-freelist.ts';
import { readMetas, requireFileBytes } from './read-metas.ts';
import { rereading } from './rereading.ts';

/** The operating system caches the file as well. */
const cacheBytesDefault = 32 * 1024 * 1024;

const newPageBytes = knob('newPageBytes', pageSizeDefault, pageSizeMin);

export interface OpenedStore {
  readonly store: PageStore;
  readonly report: OpenReport;
}

/** What a walk over a commit has found. */
interface Walked {
  readonly reached: PageBitmap;
  /** See `PageStore.knownChecksums`. */
  readonly checksums: Uint32Array | undefined;
}

/** The result of a walk over a commit, which stands in for the scan that got its leaves. */
class FinishedScan implements OpeningScan {
  readonly bucket: string;
  readonly meta: Meta;
  readonly walked: Walked;

  constructor(bucket: string, meta: Meta, walked: Walked) {
    this.bucket = bucket;
    this.meta = meta;
    this.walked = walked;
  }

  onLeaf(): void {}
}

/** Does the checks and the scan of `openStore`. Takes no lock, which would cost two child processes. */
export async function scanAhead(disk: Disk, path: string, scan: OpeningScan): Promise<OpeningScan> {
  const file = rereading(await disk.open(path, 'read'));
  try {
    const { store } = await readStore({ disk, path, readOnly: true }, file, pageSizeDefault, undefined);
    return new FinishedScan(scan.bucket, store.latest, await walk(store, store.latest, scan));
  } finally {
    await file.close();
  }
}

/**
 * Reads the last commit of a file that another process is writing, without a lock. That process may reuse the pages
 * once it has committed again. So if it has by the end, this resolves with undefined, whatever `read` has returned or
 * thrown. It blocks the thread, because the next commit may be less than a millisecond away.
 */
export async function peekAtDatabase<Result extends object>(
  disk: Disk,
  path: string,
  read: (transaction: ReadTransaction) => Result,
): Promise<Result | undefined> {
  const opened = await disk.open(path, 'read');
  try {
    const fileBytes = await opened.size();
    const file: DiskFile = {
      ...rereading(opened),
      read: async (target, position) => opened.readNow(target, position),
    };
    const { meta, damage } = await readMetas(file);
    if (meta === undefined) throw new DatabaseError('not-a-database', `${path} is not a bbolt database: ${damage}`);
    const isUnchanged = async () => (await readMetas(file)).meta?.transactionId === meta.transactionId;
    try {
      const store = new PageStore(meta, { file, fileBytes, cacheBytes: cacheBytesDefault, noSync: true });
      const result = read(new Reader(store, () => {}));
      return (await isUnchanged()) ? result : undefined;
    } catch (error) {
      if (await isUnchanged()) throw error;
      return undefined;
    }
  } finally {
    await opened.close();
  }
}

/** Opens and locks a file and reads its meta and free pages. Closes it again on any error. */
export async function openStore(options: DatabaseOptions, scan?: OpeningScan): Promise<OpenedStore> {
  const pageSize = requirePageSize(options.pageSize ?? newPageBytes.max);
  const file = rereading(await options.disk.open(options.path, options.readOnly ? 'read' : 'create'));
  try {
    await lock(file);
    return await readStore(options, file, pageSize, scan);
  } catch (error) {
    await file.close();
    throw error;
  }
}

/** Throws DatabaseError `invalid-option`. */
export function requirePageSize(pageSize: number): number {
  if (!(pageSize >= pageSizeMin && pageSize <= pageSizeMax && (pageSize & (pageSize - 1)) === 0)) {
    throw new DatabaseError(
      'invalid-option',
      `a page size is a power of two from ${pageSizeMin} to ${pageSizeMax} bytes, not ${pageSize}`,
    );
  }
  return pageSize;
}

/** Rejects with DatabaseError `locked`. */
export async function lock(file: DiskFile): Promise<void> {
  try {
    await file.lock();
  } catch (cause) {
    if (cause instanceof DiskError && cause.code === 'locked') {
      throw new DatabaseError('locked', `${file.path} is open in another process: stop that process first`, { cause });
    }
    throw cause;
  }
}

async function readStore(
  options: DatabaseOptions,
  file: DiskFile,
  newPageSize: number,
  scan: OpeningScan | undefined,
): Promise<OpenedStore> {
  const { readOnly = false, noSync = false, cacheBytes = cacheBytesDefault } = options;
  let { meta, damage } = await readMetas(file);
  // Any commit makes the file larger than a new one. So a file of this size without a valid meta never had any data:
  // its creation was interrupted.
  const created = meta === undefined && !readOnly && (await file.size()) <= initialPages * newPageSize;
  if (created) {
    meta = await createFile(options.disk, file, newPageSize);
    damage = undefined;
  }
  if (meta === undefined) {
    throw new DatabaseError(
      'not-a-database',
      `${file.path} is not a bbolt database: ${damage}, and no other meta page is good; ${recoveryAdvice}`,
    );
  }
  const fileBytes = await file.size();
  requireFileBytes(file, fileBytes, meta);
  const store = new PageStore(meta, { file, fileBytes, cacheBytes, noSync });
  await findFreePages(store, meta, readOnly, scan);
  if (!created && !readOnly && !noSync) await settle(options.disk, file, meta.pageSize);
  const report: OpenReport = { created, freelistWasSynced: !created && meta.freelist !== undefined };
  return { store, report: damage === undefined ? report : { ...report, damagedMeta: damage } };
}

/**
 * Makes what was read durable. After a kill, the newest meta page and the file's name may be only in the system's
 * cache. The next commit reuses the pages of the meta before, so a power cut would then leave no intact commit. The
 * metas are written again, because after a failed sync the system takes them for stored.
 */
async function settle(disk: Disk, file: DiskFile, pageSize: number): Promise<void> {
  const metas = new Uint8Array(2 * pageSize);
  await file.read(metas, 0);
  await file.write(metas, 0);
  await file.sync();
  await disk.syncDirectory(directoryOf(file.path));
}

/**
 * Reads the free pages from the list in the file. If there is none, finds them by walking the tree, which also detects
 * damage. Nothing vouches for the list, so it is compared with the tree before anything is written. Passes on the
 * entries that `scan` asks for.
 */
async function findFreePages(
  store: PageStore,
  meta: Meta,
  readOnly: boolean,
  scan: OpeningScan | undefined,
): Promise<void> {
  if (meta.freelist !== undefined) await readFreelist(store, meta, meta.freelist);
  const mustWalk = !readOnly || scan !== undefined;
  store.knowsFreePages = mustWalk || meta.freelist !== undefined;
  if (!mustWalk) return;
  const { reached, checksums } = await walk(store, meta, scan);
  store.knownChecksums = checksums;
  for (let id = 2; id < meta.highWater; id++) {
    if (!reached.has(id)) {
      if (meta.freelist === undefined) store.free.addFree(id);
    } else if (store.free.has(id)) {
      throw damagedFile(store.file?.path, `page ${id} is in use, but listed as free`);
    }
  }
}

async function walk(store: PageStore, meta: Meta, scan: OpeningScan | undefined): Promise<Walked> {
  if (scan instanceof FinishedScan) {
    if (isDeepStrictEqual(scan.meta, meta)) return scan.walked;
    throw damagedFile(store.file?.path, 'it is not at the commit that was checked before');
  }
  if (scan?.onStart) {
    using transaction = new Reader(store, () => {});
    scan.onStart(transaction);
  }
  const checksums = meta.rootChecksum === 0 ? new Uint32Array(meta.highWater) : undefined;
  const reached = await walkTree(meta, {
    reader: new PageReader(store.cache, store.file, meta.highWater),
    isFromEnd: scan?.isFromEnd ?? false,
    onProblem: (problem) => {
      throw damagedFile(store.file?.path, problem);
    },
    onPage: (page) => {
      if (checksums) checksums[page.id] = page.checksumForParent();
    },
    onLeaf: (leaf, bucket) => {
      if (bucket === scan?.bucket) scan.onLeaf(leaf);
    },
  });
  return { reached, checksums };
}
