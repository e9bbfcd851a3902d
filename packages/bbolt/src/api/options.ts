import type { Clock, Disk, Failpoints, Histogram } from '@quorate/ports';
import type { Turns } from '@quorate/scheduler';
import type { DatabaseError } from '../database-error.ts';
import type { Leaf, ReadTransaction } from './transaction.ts';

/** Histograms of how long each phase of a commit takes, in seconds. */
export interface CommitMeasures {
  readonly clock: Clock;
  /** Merging and splitting pages. */
  readonly rebalances: Histogram;
  /** Assembling pages. */
  readonly spills: Histogram;
  /** Writing them to disk, including syncs. */
  readonly writes: Histogram;
}

/**
 * A bucket whose entries are all read while the database is opened. Opening usually has to read the whole file to find
 * its free pages, so this saves reading it again.
 */
export interface OpeningScan {
  /** Name of a top-level bucket without nested buckets. */
  readonly bucket: string;
  /** Whether the leaves come in descending order. */
  readonly isFromEnd?: boolean;
  /** Called before the first leaf, to look up what the scan depends on. The transaction ends with the call. */
  onStart?(transaction: ReadTransaction): void;
  /** Called with every leaf, in order. A leaf is valid only during the call. */
  onLeaf(leaf: Leaf): void;
}

/**
 * Makes durable what must reach the disk before the commits so far, such as a log. Undefined if it is there already.
 */
export type WriteAhead = () => Promise<void> | undefined;

export interface DatabaseOptions {
  readonly disk: Disk;
  /** The file. Created with four pages if it does not exist; its directory must exist. */
  readonly path: string;
  /**
   * Page size of a new file in bytes: a power of two from 1,024 to 65,536. Default: 4,096. An existing file keeps its
   * page size.
   */
  readonly pageSize?: number;
  /**
   * Maximum size of the page cache in bytes. Default: 32 MiB. Pages that are not written yet, and views that callers
   * still hold, may exceed it.
   */
  readonly cacheBytes?: number;
  /** Called for every damaged page found after opening. The reader gets the same error. */
  readonly onDamage?: (error: DatabaseError) => void;
  readonly commitMeasures?: CommitMeasures;
  /** Never syncs. For tests, and for files that are discarded after a crash. */
  readonly noSync?: boolean;
  /** Opens an existing file for reading only; `beginWrite` throws `read-only`. */
  readonly readOnly?: boolean;
  /** For fault tests: failpoints in commits (`beforeCommit`, `afterCommit`) and in defragmentation. */
  readonly failpoints?: Failpoints;
}

export interface MemoryDatabaseOptions {
  readonly pageSize?: number;
}

export interface DefragmentOptions {
  readonly clock: Clock;
  /** Shares the event loop with other upkeep. Default: a defragmentation takes turns by itself. */
  readonly turns?: Turns;
  /**
   * The new file, built in the same directory as the database (etcd's name: `db.tmp.*`). An existing file is replaced.
   * A crash can leave it behind, so remove it before opening the database.
   */
  readonly tempPath: string;
  /** Longest time the work may block the event loop, in milliseconds. Default: 10. */
  readonly sliceMsMax?: number;
  /** Called from time to time with the bytes copied so far and an estimate of the total. Throw from it to abort. */
  readonly onProgress?: (copiedBytes: number, totalBytes: number) => void;
}

export interface DefragmentResult {
  readonly sizeBytesBefore: number;
  readonly sizeBytesAfter: number;
}

export interface CheckOptions {
  /** Without it, the check never yields to the event loop. */
  readonly clock?: Clock;
  /** Longest time the work may block the event loop, in milliseconds. Default: 10. */
  readonly sliceMsMax?: number;
}

/** What a scrub does besides reporting damage. */
export interface ScrubOptions {
  /** If given, a step that finds damage or cannot read is repeated once, when this has resolved. */
  readonly beforeRepeat?: (error: Error) => Promise<void>;
  /** If given, the newest meta page is checked too. If it is damaged or lost, it is rewritten and this is called. */
  readonly onMetaRewritten?: () => void;
}

/** The state in which the file was found when it was opened. */
export interface OpenReport {
  /** The file was created, or its interrupted creation was completed. */
  readonly created: boolean;
  /**
   * What was wrong with one of the two meta pages, if the other had to be used. Either a crash interrupted a commit,
   * or, if there was no crash, the last commit is lost. Undefined if both were intact.
   */
  readonly damagedMeta?: string;
  /** Whether the file contained a list of free pages. It is no longer written from the first commit on. */
  readonly freelistWasSynced: boolean;
}
