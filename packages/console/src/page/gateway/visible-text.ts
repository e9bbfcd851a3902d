import { keyText as escapedText } from '@quorate/go-text';
import { utf8 } from './bytes.ts';

export { visibleText } from '@quorate/go-text';
export { parseKeyText } from '../../matching/typed-key.ts';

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
