import { isUtf8 } from 'node:buffer';
import type { Chooser } from '../harness.ts';
import { type Bytes, storedKeys, storedValues, utf8 } from './case.ts';

const characters = [...'abk/01 \t\n\r\v\f\x07\x7f"\'`\\()=#$%,éü山😀\u0085\u00a0\u2028\u200b\u3000\ufeff\ufffd'].map(
  utf8,
);

/** Stray bytes, a cut character, a padded one, a surrogate and a number beyond Unicode. */
const malformed = ['\xff', '\xfe', '\x80', '\xe5\xb1', '\xc0\xaf', '\xed\xb2\x80', '\xf4\x90\x80\x80'];

/** Bytes other than zero, which no argument can contain. */
export function anyBytes(choose: Chooser): Bytes {
  const piece = () => choose.oneOf(['x', ...(choose.percent(12) ? malformed : characters)]);
  return choose.several(choose.below(6), piece).join('');
}

export const anyKey = (choose: Chooser) => (choose.percent(55) ? choose.oneOf(storedKeys) : anyBytes(choose));

export const anyValue = (choose: Chooser) => (choose.percent(20) ? choose.oneOf(storedValues) : anyBytes(choose));

export function anyNumber(choose: Chooser): string {
  if (choose.percent(55)) return String(choose.below(4));
  const limits = [2n ** 31n, 2n ** 32n, 2n ** 53n, 2n ** 63n - 1n, 2n ** 63n, -(2n ** 63n), -1n].map(String);
  return choose.oneOf([
    '',
    '+1',
    '0x2',
    '010',
    '08',
    '1_0',
    '1__0',
    '1e3',
    '1.0',
    ' 1',
    utf8('１'),
    ...limits,
    ...limits,
  ]);
}

export function anyLease(choose: Chooser): string {
  const known = ['1d', '000000000000001D', '-5', '-000000000000005', '-8000000000000000', '7fffffffffffffff'];
  return choose.oneOf(['0', '99', 'fffffffffffffffb', '0x1d', '', '\x7f', ...known, ...known]);
}

const shortEscapes = new Map([...'\x07\b\t\n\v\f\r"\\'].map((byte, index) => [byte, `\\${'abtnvfr"\\'[index]}`]));
const badEscapes = ['\\q', "\\'", '\\x4', '\\400', '\\18', '\\u12', '\\ud800', '\\U00110000', '\\X41', '\\0'] as const;

/** One of the ways to write the bytes as a string of Go; rarely a wrong one. */
export function literal(choose: Chooser, bytes: Bytes): Bytes {
  const pieces = bytes.match(/[\xc0-\xff][\x80-\xbf]*|./gs) ?? [];
  const written = pieces.map((piece) => {
    const buffer = Buffer.from(piece, 'latin1');
    const eachByte = (form: (byte: number) => string) => [...buffer].map(form).join('');
    const ways: [Bytes, ...Bytes[]] = [
      eachByte((byte) => `\\x${byte.toString(16).padStart(2, '0').toUpperCase()}`),
      eachByte((byte) => `\\${byte.toString(8).padStart(3, '0')}`),
    ];
    // Between double quotes, etcdctl turns other bytes into U+FFFD.
    if (!isUtf8(buffer)) return choose.oneOf(ways);
    const code = (buffer.toString().codePointAt(0) ?? 0).toString(16);
    const plain = shortEscapes.get(piece) ?? piece;
    const short = code.length > 4 ? plain : `\\u${code.padStart(4, '0')}`;
    return choose.oneOf([...ways, plain, plain, short, `\\U${code.padStart(8, '0')}`]);
  });
  return `"${written.join('')}${choose.percent(2) ? choose.oneOf(badEscapes) : ''}"`;
}

/** A word in a line of input. Without double quotes, it may well be read as something else. */
export function typedWord(choose: Chooser, bytes: Bytes): Bytes {
  const isSafe = !bytes.includes('\n') && (isUtf8(Buffer.from(bytes, 'latin1')) || !/["']/.test(bytes));
  if (!isSafe || bytes === '' || choose.percent(/^[\w=-]+$/.test(bytes) ? 10 : 55)) return literal(choose, bytes);
  return choose.percent(30) ? `'${bytes}'` : bytes;
}
