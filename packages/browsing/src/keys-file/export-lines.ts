import { toBase64 } from '../base64.ts';
import { csvLines, hidesFormula } from './csv.ts';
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
}

const columns = ['key', 'value', 'encoding', 'lease'];

/** What a file begins with. Spreadsheets recognise UTF-8 by the first character. */
export function fileStart(format: ExchangeFormat): string {
  return format === 'json' ? '' : `\ufeff${columns.join(',')}\r\n`;
}

/** Writes keys and their values as lines of a file. */
export function linesOf(pairs: readonly Pair[], format: ExchangeFormat): string {
  if (pairs.length === 0) return '';
  return format === 'json' ? `${pairs.map(jsonLine).join('\n')}\n` : csvLines(pairs.map(csvCells));
}

/** It also says that a key has no lease. Without an encoding, it would be taken for etcdctl's, which is in base64. */
function jsonLine(pair: Pair): string {
  const { key, value, encoding = 'text' } = rowOf(pair);
  return JSON.stringify({ key, value, encoding, lease: `${pair.lease ?? 0}` });
}

function csvCells(pair: Pair): readonly string[] {
  const row = rowOf(pair);
  const { key, value, encoding = '' } = hidesFormula(row.key) || hidesFormula(row.value) ? base64Row(pair) : row;
  // A spreadsheet would round a decimal id to 15 digits.
  const lease = BigInt.asUintN(64, BigInt(pair.lease ?? 0));
  return [key, value, encoding, lease === 0n ? '' : `0x${lease.toString(16)}`];
}

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function rowOf(pair: Pair): Row {
  try {
    const row = { key: decoder.decode(pair.key), value: decoder.decode(pair.value) };
    return looksEncoded(row.key) ? { ...row, encoding: 'text' } : row;
  } catch {
    return base64Row(pair);
  }
}

function base64Row({ key, value }: Pair): Row {
  return { key: toBase64(key), value: toBase64(value), encoding: 'base64' };
}
