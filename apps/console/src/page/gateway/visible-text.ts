import { keyText as escapedText } from '@quorate/ports/internal';
import { type Bytes, joinBytes, utf8 } from './bytes.ts';

export { visibleText } from '@quorate/ports/internal';

/** A key as the page shows it, and as it can be typed. A space at either end becomes `\x20`. */
export function keyText(key: Uint8Array): string {
  const text = escapedText(key);
  const start = text.length - text.trimStart().length;
  const end = Math.max(start, text.trimEnd().length);
  return escapedSpaces(text.slice(0, start)) + text.slice(start, end) + escapedSpaces(text.slice(end));
}

/** The name of a member, a user or a role, shown like a key. */
export function nameText(name: string): string {
  return keyText(utf8(name));
}

function escapedSpaces(spaces: string): string {
  return spaces.replaceAll(/./gs, (space) => (space === ' ' ? '\\x20' : `\\u{${space.charCodeAt(0).toString(16)}}`));
}

/** Parses a key as typed by the user. The inverse of `keyText`. */
export function parseKeyText(text: string): Bytes {
  const parts = text.split(/(\\x[0-9a-f]{2}|\\u\{[0-9a-f]{1,6}\}|\\\\)/i).map((part) => {
    if (/^\\x/i.test(part)) return Uint8Array.of(Number.parseInt(part.slice(2), 16));
    const code = /^\\u\{(.+)\}$/i.exec(part)?.[1];
    if (code !== undefined && Number.parseInt(code, 16) <= 0x10ffff) {
      return utf8(String.fromCodePoint(Number.parseInt(code, 16)));
    }
    return utf8(part === '\\\\' ? '\\' : part);
  });
  return joinBytes(...parts);
}
