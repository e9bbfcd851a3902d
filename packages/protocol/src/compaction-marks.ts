import { mainOf } from './revision-key.ts';

/** Keys in the `meta` bucket. Their values are revision keys. */
export const scheduledCompactionKey: Uint8Array = new TextEncoder().encode('scheduledCompactRev');
export const finishedCompactionKey: Uint8Array = new TextEncoder().encode('finishedCompactRev');

/**
 * The last compaction scheduled and the last one finished, as revisions. They differ while a compaction runs, and after
 * a crash has interrupted one.
 */
export interface CompactMarks {
  readonly scheduled: number | undefined;
  readonly finished: number | undefined;
}

/** Reads the marks from a store's backend or from a transaction of its database. */
export function readCompactMarks(database: {
  get(bucket: 'meta', key: Uint8Array): Uint8Array | undefined;
}): CompactMarks {
  const scheduled = database.get('meta', scheduledCompactionKey);
  const finished = database.get('meta', finishedCompactionKey);
  return { scheduled: scheduled && mainOf(scheduled), finished: finished && mainOf(finished) };
}
