import type { ReadTransaction, WriteTransaction } from '@quorate/bbolt';
import { mainOf, revisionKey } from '@quorate/protocol';

export const scheduledCompaction: Uint8Array = new TextEncoder().encode('scheduledCompactRev');
const finishedCompaction = new TextEncoder().encode('finishedCompactRev');

/** The revision up to which a database is compacted, or is being compacted; 0 if it never was. */
export function scheduledCompactionOf(transaction: Pick<ReadTransaction, 'get'>): number {
  const scheduled = transaction.get('meta', scheduledCompaction);
  return scheduled === undefined ? 0 : mainOf(scheduled);
}

export function markCompacted(transaction: WriteTransaction, revision: number): void {
  const meta = transaction.createBucketIfMissing('meta');
  for (const key of [scheduledCompaction, finishedCompaction]) meta.put(key, revisionKey(revision, 0));
}
