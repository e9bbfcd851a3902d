import type { WriteTransaction } from '@quorate/bbolt';
import { keyText } from '@quorate/mvcc-store/structures';
import { type BackupEntry, entryKind } from '../object/entry.ts';

/**
 * Applies the changes of leases, users and alarms in format 1. They are stored before the records of the same seconds.
 * If a restore ends among these records, deletions wait for their end and are dropped, because keys may still need what
 * was deleted.
 */
export class Format1StateReplay {
  #bucket = '';
  #deletions = new Map<string, { readonly bucket: string; readonly key: Uint8Array }>();

  apply(transaction: WriteTransaction, { kind, key, value }: BackupEntry): void {
    if (kind === entryKind.bucket) this.#bucket = keyText(key);
    const bucket = this.#bucket;
    const drop = (key: Uint8Array): void => {
      this.#deletions.set(`${bucket}/${keyText(key)}`, { bucket, key: Uint8Array.from(key) });
    };
    if (kind === entryKind.bucket && value[0] === 1) transaction.bucket(bucket)?.forEach(drop);
    if (kind === entryKind.delete) drop(key);
    if (kind !== entryKind.put) return;
    this.#deletions.delete(`${bucket}/${keyText(key)}`);
    transaction.createBucketIfMissing(bucket).put(key, value);
  }

  /** All records that were stored with the latest changes have been applied. */
  complete(transaction: WriteTransaction): void {
    for (const { bucket, key } of this.#deletions.values()) transaction.bucket(bucket)?.delete(key);
    this.#deletions.clear();
  }
}
