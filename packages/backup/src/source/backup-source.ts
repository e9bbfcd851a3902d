import type { Position } from '../catalog/position.ts';
import type { EntryBlocks } from '../object/entry.ts';
import type { Compaction, LogStamp, Stamps } from '../object/segment.ts';

/** What is backed up: a member's database, or a cluster that is watched from outside. */
export interface BackupSource {
  /** The cluster's id in hexadecimal, 16 digits. */
  readonly clusterId: string;
  /** The newest revision. */
  readonly revision: number;
  /** The step of the newest position. A source without one is polled for its leases. */
  readonly step?: number;
  /** The last step on its disk. After a crash, `step` may be behind that at first. */
  readonly syncedStep?: number;
  /** For a source that has users and roles only in its base backups: their revision, as of the last view. */
  readonly authRevision?: number;
  /** The size of a base backup in bytes, if it is known. */
  readonly sizeBytes?: number;
  /** `revision` was the newest at some time between these two, in milliseconds since the Unix epoch. Default: now. */
  readonly seen?: { readonly fromMs: number; readonly toMs: number };
  /** The revision up to which history was removed; 0 if it never was. */
  readonly compactRevision: number;
  /** Opens a view on the data up to the newest revision. With `after`, it is for the records that follow that one. */
  open(after?: number): Promise<SourceView>;
  /** The same for a source with steps. Its `addState` gives the state at exactly the view's position. */
  openWithState?(after?: number): Promise<SourceView>;
  /** Whether it still has every change of users, roles and leases after a position. */
  hasStateAfter?(position: Position): boolean;
  /** Adds those changes up to another position, and returns the compactions among them. */
  addStateChanges?(entries: EntryBlocks, after: Position, to: Position): readonly Compaction[];
  /** One of the newest entries that were applied. */
  stamp?(): LogStamp | undefined;
  /** Whether that entry was applied here; undefined if the log no longer tells. */
  hasApplied?(stamp: LogStamp): boolean | undefined;
  /** The stamps that each other member remembers; undefined for one that does not respond. */
  othersStamps?(): Promise<readonly (Stamps | undefined)[]>;
  /** Resolves when the source has everything that its cluster has committed so far. */
  catchUp?(): Promise<void>;
  /** What the cluster was restored from, if it was. */
  readonly origin?: string | undefined;
  /** Tells it from a cluster that was founded or restored separately, if that is known. */
  readonly originId?: string | undefined;
  /**
   * Resolves with true if a majority of the members has the keys of a revision as this source has them, and with false
   * if a majority has others. Otherwise rejects, with `isDisputed` in the error if any member had others. It is called
   * right after `copy`, with its revision, and again while the base backup is unconfirmed.
   */
  confirm?(revision: number): Promise<boolean>;
  /** How often another member's database has replaced its own. */
  readonly replacements?: number;
  /** The member that this source reads, and the ids of all members. */
  readonly memberId?: string | undefined;
  memberIds?(): readonly string[] | undefined;
  /** The members whose data is known to differ from the others', or is blamed for it. */
  suspects?(): readonly string[];
  /** Whether so much has changed since a revision that it should be stored at once. */
  isPieceFull?(after: number): boolean;
  /** Changes up to a revision are stored or old, so the source need not have them at hand any more. */
  release?(to: number): void;
  /** Begins a copy of the whole database. */
  copy(): Promise<SourceCopy>;
}

/** The data at one position. Close it soon. */
export interface SourceView {
  readonly revision: number;
  readonly step?: number;
  /** Default: the source's. */
  readonly compactRevision?: number;
  /** Whether a record is stored with this content. */
  contains(key: Uint8Array, value: Uint8Array): Promise<boolean>;
  /**
   * Adds the records after a revision, and returns the revision reached. It is less than the newest if there are too
   * many for one segment, and undefined if some of them have been compacted.
   */
  addRecords(entries: EntryBlocks, after: number): Promise<number | undefined>;
  /** Adds the newest record. With it, the next writer can tell whether its database continues this one. */
  addNewest(entries: EntryBlocks): Promise<void>;
  /** Adds all leases, users and alarms. `isWhole` is always true. */
  addState(entries: EntryBlocks, isWhole: boolean): Promise<void>;
  close(): void;
}

/** A copy of the whole database, in the format of a saved snapshot. */
export interface SourceCopy {
  /** It contains at least everything up to this revision. */
  readonly revision: number;
  /** If it has a step, it contains exactly the state at that position. */
  readonly step?: number;
  /** Iterate once, until the end. */
  readonly chunks: AsyncIterable<Uint8Array>;
}
