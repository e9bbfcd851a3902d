import { toBase64 } from '../base64.ts';
import { csvLines } from './csv.ts';
import { type Encoding, looksEncoded } from './entry.ts';

/** How exported keys are written. `json` has one object a line. */
export type ExchangeFormat = 'json' | 'csv';

interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** `undefined` or 0 if there is none. */
  readonly lease?: bigint | string | undefined;
}

/** A key as it is written. Bytes that are not text are in base64, and then so are both the key and the value. */
interface Row {
  readonly key: string;
  readonly value: string;
  readonly encoding?: Encoding;
  /** In decimal, and only in JSON. It is not imported, but `import` warns of it. */
  readonly lease?: string;
}

const columns = ['key', 'value', 'encoding'] as const;

export function hasLease({ lease }: Pair): boolean {
  return Boolean(lease);
}

/** For an export as CSV, in which so many keys have a lease. */
export function droppedLeasesWarning(keys: number): string {
  const which = keys === 1 ? 'a key that has one' : `${keys} keys that have one`;
  return `CSV has no column for leases: ${which} will not expire if this file is imported.`;
}

/** What a file begins with. Spreadsheets recognise UTF-8 by the first character. */
export function fileStart(format: ExchangeFormat): string {
  return format === 'json' ? '' : `\ufeff${columns.join(',')}\r\n`;
}

/** Writes keys and their values as lines of a file. */
export function linesOf(pairs: readonly Pair[], format: ExchangeFormat): string {
  if (pairs.length === 0) return '';
  const rows = pairs.map((pair): Row => {
    const row = rowOf(pair);
    // Without an encoding, a row with a lease would be taken for etcdctl's, which is in base64.
    return format === 'json' && hasLease(pair)
      ? { ...row, encoding: row.encoding ?? 'text', lease: `${pair.lease}` }
      : row;
  });
  if (format === 'json') return `${rows.map((row) => JSON.stringify(row)).join('\n')}\n`;
  return csvLines(rows.map((row) => columns.map((column) => row[column] ?? '')));
}

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function rowOf({ key, value }: Pair): Row {
  try {
    const row = { key: decoder.decode(key), value: decoder.decode(value) };
    return looksEncoded(row.key) ? { ...row, encoding: 'text' } : row;
  } catch {
    return { key: toBase64(key), value: toBase64(value), encoding: 'base64' };
  }
}
