import { type Bytes, fromBase64 } from '../base64.ts';

/** A key and the value that it should get. */
export interface FileEntry {
  readonly key: Bytes;
  readonly value: Bytes;
  /** The lease that the key had; 0 for none. `undefined` if the file does not say. */
  readonly lease?: bigint | undefined;
}

/** An entry, and where it is in the text of its file. */
export interface FoundEntry extends FileEntry {
  readonly offset: number;
  /** Whether it was read as text only because nothing names an encoding. */
  readonly isAssumedText: boolean;
  /** Whether it is from a row of CSV that has an export's columns, but fewer cells. */
  readonly lacksCells?: boolean;
}

/** How a file is read. */
export interface ReadOptions {
  /** For keys whose encoding the file does not name. */
  readonly encoding?: Encoding | undefined;
  /** How the user sets `encoding`, for error messages. */
  readonly encodingAdvice?: string;
  /** Called for what the file has, or lacks, that the result does not show. */
  readonly warn?: ((text: string) => void) | undefined;
}

/** How a file writes keys and values. The file says which: `prod` is valid as both. */
export type Encoding = 'text' | 'base64';

/** Something in a file that cannot be imported. */
export class Mistake extends Error {
  /** In the text of the file. */
  readonly offset: number;
  /** Whether naming the encoding may be the remedy. */
  readonly needsEncoding: boolean;

  constructor(offset: number, problem: string, needsEncoding = false) {
    super(problem);
    this.offset = offset;
    this.needsEncoding = needsEncoding;
  }
}

const encoder = new TextEncoder();

/** The encoding with this name. No name means text. */
export function encodingOf(name: string, offset: number): Encoding {
  if (name === '' || name === 'text') return 'text';
  if (name === 'base64') return name;
  throw new Mistake(offset, `the encoding must be text or base64, not ${JSON.stringify(name)}`);
}

/** @param advice how to correct what is not base64 */
export function bytesOf(text: string, encoding: Encoding, offset: number, advice = ''): Bytes {
  if (encoding === 'text') {
    if (!text.isWellFormed()) throw new Mistake(offset, 'the text has half of a surrogate pair');
    return encoder.encode(text);
  }
  if (isBase64(text)) return fromBase64(text);
  throw new Mistake(offset, `${quoted(text)} is not base64${advice}`, true);
}

/** `atob` would skip spaces and accept missing padding, and so take most words for base64. */
export function isBase64(text: string): boolean {
  return text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text);
}

/** Whether a key is more likely base64 than a word that happens to be valid as such. */
export function looksEncoded(text: string): boolean {
  if (!isBase64(text)) return false;
  return text.endsWith('=') || /^[^\p{C}\ufffd]+$/u.test(new TextDecoder().decode(fromBase64(text)));
}

/** The id in the field `lease`, which is in decimal, or in hexadecimal after `0x`. 0 if it names none. */
export function leaseOf(field: string, offset: number): bigint {
  const text = field.trim();
  if (text === '' || text === 'null') return 0n;
  if (/^(-?\d{1,19}|0x[\da-f]{1,16})$/i.test(text)) return BigInt.asIntN(64, BigInt(text));
  const cause = /\de\+\d/i.test(text)
    ? 'a program has rounded it, so export the keys again'
    : 'write it in decimal, or in hexadecimal after 0x';
  throw new Mistake(offset, `${quoted(text)} is not the id of a lease: ${cause}`);
}

/** Enough of a text to find it in its file. */
export function quoted(text: string): string {
  const charactersMax = 200;
  return JSON.stringify(text.length > charactersMax ? `${text.slice(0, charactersMax)}…` : text);
}
