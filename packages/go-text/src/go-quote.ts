import { losslessBytes } from './lossless-bytes.ts';
import { losslessText } from './visible-text.ts';

/** The characters with an escape of one letter, and these letters. */
const [special, letters] = ['\x07\b\t\n\v\f\r"\\', 'abtnvfr"\\'];

/** The pattern of a string in double quotes, whatever its escapes mean. */
export const doubleQuoted = String.raw`"[^"\\]*(?:\\[^][^"\\]*)*"`;

/** Formats bytes or a string like Go's `%q`: in quotes, with everything escaped that is not printable. */
export function goQuote(value: Uint8Array | string): string {
  const text = typeof value === 'string' ? value : losslessText(value);
  return `"${text.replace(/["\\]|[^ \p{L}\p{M}\p{N}\p{P}\p{S}]/gu, escaped)}"`;
}

function escaped(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  if (special.includes(character)) return `\\${letters[special.indexOf(character)]}`;
  if (code < 0x80 || !character.isWellFormed()) return `\\x${losslessBytes(character).toString('hex')}`;
  return code < 0x10000 ? `\\u${code.toString(16).padStart(4, '0')}` : `\\U${code.toString(16).padStart(8, '0')}`;
}

/**
 * Reads a string literal of Go, in double quotes or backquotes. The result is `losslessText`, because escapes can stand
 * for single bytes. It is `undefined` if an escape is invalid.
 */
export function goUnquote(literal: string): string | undefined {
  const text = literal.slice(1, -1);
  if (literal.startsWith('`')) return text;
  const parts = text.split(/\\([0-3][0-7]{2}|x\p{AHex}{2}|u\p{AHex}{4}|U\p{AHex}{8}|.)/su);
  const bytes = parts.map((part, index) => (index % 2 === 0 ? losslessBytes(part) : unescaped(part)));
  return bytes.every((part) => part !== undefined) ? losslessText(Buffer.concat(bytes)) : undefined;
}

/** The bytes that the text after a backslash stands for. */
function unescaped(text: string): Buffer | undefined {
  if (text.length < 3) return letters.includes(text) ? Buffer.from(special.charAt(letters.indexOf(text))) : undefined;
  const code = /^\d/.test(text) ? Number.parseInt(text, 8) : Number.parseInt(text.slice(1), 16);
  if (text.length === 3) return Buffer.of(code);
  return code < 0xd800 || (code > 0xdfff && code <= 0x10ffff) ? Buffer.from(String.fromCodePoint(code)) : undefined;
}
