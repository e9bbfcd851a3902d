import { type Bytes, fromBase64 } from './base64.ts';

/** Bytes as `get` prints them: base64 in JSON, otherwise text or, if they are not text, `{ base64: … }`. */
type PrintedBytes = string | { readonly base64: string };

/** A key and its value in the output of `get`. */
export interface PrintedPair {
  readonly key?: PrintedBytes;
  readonly value?: PrintedBytes;
}

const base64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
const encoder = new TextEncoder();

/**
 * Reads the keys and values that `get` has printed with `-w json` or `-w yaml`.
 *
 * @deprecated It guesses whether JSON contains text or base64. Use `quoratectl import`, which does not.
 */
export function readPrintedPairs(
  pairs: readonly PrintedPair[],
  format: 'json' | 'yaml',
): readonly { readonly key: Bytes; readonly value: Bytes }[] {
  // With --decode, JSON contains text.
  const isEncoded =
    format === 'json' &&
    pairs.every(({ key = '', value = '' }) =>
      [key, value].every((part) => typeof part === 'string' && base64.test(part)),
    );
  const bytesOf = (part: PrintedBytes = '') => {
    if (typeof part !== 'string') return fromBase64(part.base64);
    return isEncoded ? fromBase64(part) : encoder.encode(part);
  };
  return pairs.map(({ key, value }) => ({ key: bytesOf(key), value: bytesOf(value) }));
}
