import { StreamedLeaves } from '@quorate/bbolt/pages';
import { revisionKey, type Section, sectionBytesMax, sectionKeysMax, sectionsAt } from '@quorate/protocol/conventions';
import { cursor, readLength } from '@quorate/protocol/wire';

const recordKeyBytes = revisionKey(0, 0).length;

/** The tag of a KeyValue's first field, its key. */
const keyTag = 0x0a;

/** Picks keys at random from a snapshot that passes by, so that they divide all keys into small sections. */
export class KeySample {
  readonly #keys: Uint8Array[] = [];
  readonly #leaves = new StreamedLeaves((key, record, recordBytes) => {
    if (key.length !== recordKeyBytes || record[0] !== keyTag) return;
    if (Math.random() > 1 / sectionKeysMax + recordBytes / sectionBytesMax) return;
    try {
      const length = readLength(record, 1, record.length);
      this.#keys.push(Uint8Array.from(record.subarray(cursor.position, cursor.position + length)));
    } catch {
      // The key lies partly in the next page. Any other one does as well.
    }
  });

  push(chunk: Uint8Array): void {
    this.#leaves.push(chunk);
  }

  get sections(): Section[] {
    return sectionsAt(this.#keys);
  }
}
