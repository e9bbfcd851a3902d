import type { WriteTransaction } from '@quorate/bbolt';
import { keyText } from '@quorate/mvcc-store/internal';
import { type BackupEntry, entryKind } from '../piece/entry.ts';

/**
 * Applies the changes of leases, users and alarms in format 1. They are stored before the records of the same seconds.
 * If a restore ends among these records, deletions wait for their end and are dropped, because keys may still need what
 * was deleted.
 */
export class Format1StateReplay {
  #bucket = '';
  #deletions = new Map<string, { readonly bucket: string; readonly key: Uint8Array }>();

  apply(transaction: WriteTransaction, { kind, key, value }: BackupEntry): void {
    switch (kind) {
      case entryKind.bucket:
        this.#bucket = new TextDecoder().decode(key);
        if (value[0] === 1) this.#deleteAll(transaction);
        break;
      case entryKind.put:
        this.#deletions.delete(this.#idOf(key));
        transaction.createBucketIfMissing(this.#bucket).put(key, value);
        break;
      case entryKind.delete:
        this.#deletions.set(this.#idOf(key), { bucket: this.#bucket, key });
        break;
    }
  }

  /** All records that were stored with the latest changes have been applied. */
  complete(transaction: WriteTransaction): void {
    for (const { bucket, key } of this.#deletions.values()) transaction.bucket(bucket)?.delete(key);
    this.#deletions.clear();
  }

  #deleteAll(transaction: WriteTransaction): void {
    const bucket = this.#bucket;
    transaction.bucket(bucket)?.forEach((key) => {
      this.#deletions.set(this.#idOf(key), { bucket, key: Uint8Array.from(key) });
    });
  }

  #idOf(key: Uint8Array): string {
    return `${this.#bucket}/${keyText(key)}`;
  }
}
