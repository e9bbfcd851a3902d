import type { Cursor, ReadBucket, ReadTransaction } from '@quorate/bbolt';
import { keyText } from '@quorate/go-text';
import type { DetachedState } from '@quorate/member';
import { KeyValue } from '@quorate/protocol';
import { isTombstoneKey, mainOf, revisionKey, subOf } from '@quorate/protocol/conventions';

/** Where etcd and Quorate differ. It never contains a value. */
export type Difference = { readonly what: string; readonly revision: number; readonly key?: string };

export class DifferenceError extends Error {
  readonly difference: Difference;

  constructor(difference: Difference) {
    super(difference.what);
    this.difference = difference;
  }
}

/** How far one reading has compared the records. */
export interface ComparedRecords {
  /** The record to continue with; undefined at the end. */
  readonly next?: Uint8Array;
  readonly difference?: Difference;
}

interface RecordSpan {
  readonly from: Uint8Array;
  readonly to: number;
  readonly compacted: number;
  readonly bytesMax: number;
}

/**
 * Compares the stored versions of keys, byte for byte, from a record's key up to a revision, and checks that their keys
 * are attached to the leases that they name. Releases of etcd differ in which deletions they keep up to `compacted`.
 */
export function compareRecords(
  etcd: ReadTransaction,
  own: DetachedState['state'],
  { from, to, compacted, bytesMax }: RecordSpan,
): ComparedRecords {
  const [theirs, ours] = [(etcd.bucket('key') as ReadBucket).cursor(), own.backend.bucket('key').cursor()];
  const keyAt = (cursor: Cursor, isThere: boolean) => {
    for (let isMore = isThere; isMore && mainOf(cursor.key) <= to; isMore = cursor.next()) {
      const { key } = cursor;
      if (!isTombstoneKey(key) || mainOf(key) > compacted) return key;
    }
    return undefined;
  };
  let [a, b] = [keyAt(theirs, theirs.seek(from)), keyAt(ours, ours.seek(from))];
  for (let bytes = 0; a || b; [a, b] = [keyAt(theirs, theirs.next()), keyAt(ours, ours.next())]) {
    const order = a && b ? Buffer.compare(a, b) : a ? -1 : 1;
    const { key, value = key } = order <= 0 ? theirs : ours;
    const [revision, sub, record] = [mainOf(key), subOf(key), KeyValue.decode(value)];
    const differs = (what: string) => ({ difference: { what, revision, key: keyText(record.key) } });
    if (order !== 0) return differs(`only ${order < 0 ? 'etcd' : 'Quorate'} has a change`);
    if (Buffer.compare(value, ours.value as Uint8Array) !== 0)
      return differs('etcd and Quorate stored different changes');
    if (!isAttached(record, own)) return differs('Quorate has not attached the key to the lease that etcd has stored');
    if (bytes > bytesMax) return { next: revisionKey(revision, sub) };
    bytes += key.length + value.length;
  }
  return {};
}

/** Whether the key of a record belongs to the lease of its newest version. Bugs of etcd have left keys without one. */
function isAttached(record: KeyValue, { lessor, store }: DetachedState['state']): boolean {
  const key = Buffer.from(record.key).toString('latin1');
  const attached = lessor.leaseOf(key);
  if (attached === 0n && record.lease === 0n) return true;
  const newest = store.keyAt(key, store.revision);
  const lease = newest ? KeyValue.decode(newest).lease : 0n;
  return attached === (lessor.has(lease) ? lease : 0n);
}
