import type { KeyValue } from '@quorate/protocol';
import { compareBytes } from '@quorate/protocol/key-order';

/**
 * Yields the keys of a destination that its source lacks. Both are in order. The source is read only as far as needed,
 * so an empty destination costs one request.
 *
 * @param rename the name at the destination for a key of the source
 */
export async function* extraKeysIn(
  destination: AsyncIterable<KeyValue>,
  source: AsyncIterator<KeyValue>,
  rename: (key: Uint8Array) => Uint8Array,
): AsyncGenerator<Uint8Array, void, undefined> {
  /** Undefined after the last key. No key is empty. */
  let wanted: Uint8Array | undefined = new Uint8Array(0);
  try {
    for await (const { key } of destination) {
      while (wanted !== undefined && compareBytes(wanted, key) < 0) {
        const next = await source.next();
        wanted = next.done ? undefined : rename(next.value.key);
      }
      if (wanted === undefined || compareBytes(wanted, key) > 0) yield key;
    }
  } finally {
    await source.return?.();
  }
}
