import { type Bytes, joinBytes, utf8 } from './bytes.ts';

export { keyText, visibleText } from '@quorate/ports/internal';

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
