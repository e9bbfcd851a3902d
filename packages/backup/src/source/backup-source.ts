import type { EntryBlocks } from '../piece/entry.ts';

/** What is backed up: a member's database, or a cluster that is watched from outside. */
export interface BackupSource {
  /** The cluster's id in hexadecimal, 16 digits. */
  readonly clusterId: string;
  /** The newest revision. */
  readonly revision: number;
  /** `revision` was the newest at some time between these two, in milliseconds since the Unix epoch. Default: now. */
  readonly seen?: { readonly fromMs: number; readonly toMs: number };
  /** The revision up to which history was removed; 0 if it never was. */
  readonly compactRevision: number;
  /**
   * Opens a view on the data up to the newest revision. With `after`, it may end earlier, if the records that follow
   * are at hand in a piece of their own.
   */
  open(after?: number): Promise<SourceView>;
  /** Whether so much has changed since a revision that it should be stored at once. */
  isPieceFull?(after: number): boolean;
  /** Changes up to a revision are stored or old, so the source need not have them at hand any more. */
  release?(to: number): void;
  /** Begins a copy of the whole database. */
  copy(): Promise<SourceCopy>;
}

/** The data at one moment. Close it soon. */
export interface SourceView {
  readonly revision: number;
  /** Whether a record is stored with this content. */
  contains(key: Uint8Array, value: Uint8Array): Promise<boolean>;
  /**
   * Adds the records after a revision, and returns the revision reached. It is less than the newest if there are too
   * many for one piece, and undefined if some of them have been compacted.
   */
  addRecords(entries: EntryBlocks, after: number): Promise<number | undefined>;
  /** Adds the newest record. With it, the next writer can tell whether its database continues this one. */
  addNewest(entries: EntryBlocks): Promise<void>;
  /** Adds leases, users and alarms: either all of them, or what has changed since the last call. */
  addState(entries: EntryBlocks, isWhole: boolean): Promise<void>;
  close(): void;
  /** @deprecated Never called. */
  readonly giveBack?: (() => void) | undefined;
}

/** A copy of the whole database, in the format of a saved snapshot. */
export interface SourceCopy {
  /** It contains at least everything up to this revision. */
  readonly revision: number;
  /** Iterate once, until the end. */
  readonly chunks: AsyncIterable<Uint8Array>;
}
