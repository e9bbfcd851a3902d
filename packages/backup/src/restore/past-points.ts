import { type Clock, type Disk, pause, type Timer } from '@quorate/ports';
import { Account, type Sharing } from '@quorate/scheduler';
import { findOwnTimeline } from '../ancestry/own-timeline.ts';
import { BackupError } from '../backup-error.ts';
import { readCatalogs } from '../catalog/catalog.ts';
import { shortIdOf } from '../catalog/names.ts';
import { pointId } from '../catalog/position.ts';
import { areOfDifferentClusters } from '../catalog/spans.ts';
import { type Compression, zstd } from '../object/compression.ts';
import type { EncryptionKey } from '../object/encryption-key.ts';
import type { BackupSource } from '../source/backup-source.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { findPointIn, listUpToHeads } from './find-point.ts';
import type { FoundPoint, PointQuery } from './found-point.ts';
import { type OpenPoint, openPoint } from './open-point.ts';

/** How long a reader waits for a restore before it is told how far it is, in milliseconds. */
const waitMsMax = 2000;
/** An open recovery point is closed after this time without readers, in milliseconds. */
const idleMsMax = 5 * 60_000;

const tooManyKeys =
  'this member has too little free memory for the keys of that time: use quoratectl backup diff or recover';

export interface PastPointsOptions {
  readonly target: BackupTarget;
  readonly clusterId: string;
  readonly key?: EncryptionKey | undefined;
  readonly compression?: Compression;
  readonly disk: Disk;
  readonly clock: Clock;
  /** Holds at most one restored database. Its content is replaced. */
  readonly folder: string;
  /** Throws if the disk has too little space to go on. */
  readonly requireSpace: () => void;
  /** The member whose time and memory a restored database shares with clients. */
  readonly sharing: Sharing;
  /** With it, the timelines of other clusters with the same id are left out. */
  readonly source?: BackupSource;
}

export type ReadablePoint = Pick<OpenPoint, 'store' | 'revision' | 'isUnconfirmed'>;

/** How far a restore is, in bytes of the backup. */
export interface Opening {
  readonly doneBytes: number;
  readonly totalBytes: number;
}

/**
 * Reads recovery points of a cluster's backups, one after the other. It keeps the last one open for a while, because
 * readers come back for the next page.
 */
export class PastPoints {
  readonly #options: PastPointsOptions;
  #opened: OpenPoint | undefined;
  #closing: Promise<void> | undefined;
  #opening: { readonly done: Promise<void>; progress: Opening } | undefined;
  /** Why the last restore failed, until a reader has been told. */
  #failure: unknown;
  #readers = 0;
  #idle: Timer | undefined;
  #isStopped = false;

  constructor(options: PastPointsOptions) {
    this.#options = options;
  }

  /**
   * Calls `read` with a recovery point, or returns how far its restore is. Ask again then. Rejects with BackupError,
   * for instance `unreachable`.
   */
  async read<Result>(wanted: PointQuery, read: (point: ReadablePoint) => Promise<Result>): Promise<Result | Opening> {
    const known = this.#openedAt(wanted.revision);
    if (known !== undefined) return this.#use(known, read);
    const { revision, catalog, first } = await this.#find(wanted);
    const same = this.#openedAt(revision, catalog.timeline.id);
    if (same !== undefined) return this.#use(same, read);
    const progress = await this.#restore({ point: pointId({ ...first, timeline: shortIdOf(catalog.timeline) }) });
    const opened = this.#openedAt(revision, catalog.timeline.id);
    return opened === undefined ? progress : this.#use(opened, read);
  }

  async #find(query: PointQuery): Promise<FoundPoint> {
    const { target, clusterId, key, source, compression = zstd } = this.#options;
    const reading = { target, format: { key, compression } };
    const catalogs = await listUpToHeads(() => readCatalogs(target, clusterId, this.#options.clock), reading);
    const own = source && catalogs.length > 1 && (await findOwnTimeline(catalogs, { ...reading, source }));
    // Timelines from before a restore are the cluster's too.
    const related = catalogs.filter(
      (each) => !own || each === own.catalog || !areOfDifferentClusters(each, own.catalog),
    );
    const isNewest = query.atMs === undefined && query.revision === undefined && query.point === undefined;
    return findPointIn(own && isNewest ? [own.catalog] : related, reading, query);
  }

  /** Closes the restored database. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#opening?.done;
    await this.#close();
  }

  #openedAt(revision: number | undefined, timelineId = this.#opened?.timelineId): OpenPoint | undefined {
    return this.#opened?.timelineId === timelineId && this.#opened?.revision === revision ? this.#opened : undefined;
  }

  async #use<T>(opened: OpenPoint, read: (point: ReadablePoint) => Promise<T>): Promise<T> {
    const { store, revision, isUnconfirmed = false } = opened;
    this.#readers++;
    this.#idle?.cancel();
    try {
      return await read({ store, revision, isUnconfirmed });
    } finally {
      this.#readers--;
      this.#closeWhenIdle();
    }
  }

  /** Begins a restore, unless there is one, and waits for it for a while. */
  async #restore(query: PointQuery): Promise<Opening> {
    // Others still read from the last one.
    if (this.#opening === undefined && this.#readers > 0) return { doneBytes: 0, totalBytes: 0 };
    if (this.#failure === undefined) {
      this.#opening ??= this.#open(query);
      const opening = this.#opening;
      await Promise.race([opening.done, pause(this.#options.clock, waitMsMax)]);
      if (this.#failure === undefined) return opening.progress;
    }
    const failure = this.#failure;
    this.#failure = undefined;
    throw failure;
  }

  #open(query: PointQuery): { readonly done: Promise<void>; progress: Opening } {
    const { requireSpace, folder, disk, sharing } = this.#options;
    let isMemoryWanted = false;
    const account = new Account(() => {
      isMemoryWanted = true;
      this.#closeWhenIdle(0);
    });
    const memory = sharing.clients.holdingOf(account);
    const restore = async (): Promise<void> => {
      await this.#close();
      await disk.removeTree(folder);
      requireSpace();
      const opened = await openPoint({
        ...this.#options,
        ...query,
        dropsHistory: true,
        dataDirectory: folder,
        onMemory: (bytes) => {
          if (bytes - memory.bytes > sharing.clients.freeBytes) throw new BackupError('target', tooManyKeys);
          memory.add(bytes - memory.bytes);
        },
        onProgress: (doneBytes, totalBytes) => {
          if (this.#isStopped) throw new BackupError('unreachable', 'the member is stopping');
          requireSpace();
          opening.progress = { doneBytes, totalBytes };
        },
      });
      // The keys stay in memory while the file is freed.
      const close = () => opened.close(() => isMemoryWanted || this.#isStopped).finally(() => memory.release());
      this.#opened = { ...opened, close };
      this.#closeWhenIdle();
      // The open file stays readable, and nothing remains if the process ends.
      await disk.removeTree(folder);
    };
    const opening = {
      progress: { doneBytes: 0, totalBytes: 0 },
      done: restore()
        .catch(async (error) => {
          this.#failure = error;
          memory.release();
          await disk.removeTree(folder).catch(() => {});
        })
        .finally(() => {
          this.#opening = undefined;
        }),
    };
    return opening;
  }

  #closeWhenIdle(afterMs = idleMsMax): void {
    this.#idle?.cancel();
    this.#idle = this.#options.clock.setTimer(afterMs, () => {
      if (this.#readers === 0) void this.#close();
    });
  }

  async #close(): Promise<void> {
    this.#idle?.cancel();
    // Nobody waits for this after the last request, and a temporary restore that fails must not end the member.
    this.#closing = this.#opened?.close().catch(() => {}) ?? this.#closing;
    this.#opened = undefined;
    await this.#closing;
  }
}
