import { isUtf8 } from 'node:buffer';

/**
 * Shows text or bytes on a terminal. Keys and values can contain control sequences, which would change what the
 * terminal shows or does, so control characters become `\x1b`. Line breaks and tabs stay. Pipes and files get the exact
 * bytes instead.
 */
export function visibleText(data: string | Uint8Array): string {
  if (typeof data === 'string' || isUtf8(data)) {
    const text = typeof data === 'string' ? data : Buffer.from(data).toString();
    return text.replace(/[\p{Cc}--[\n\t]]/gv, escaped);
  }
  return Buffer.from(data)
    .toString('latin1')
    .replace(/[^\n\t -~]/g, escaped);
}

/** Shows a key, or a sentence about one, in a single line. */
export function visibleKey(key: string | Uint8Array): string {
  return visibleText(key).replaceAll('\n', '\\n');
}

function escaped(character: string): string {
  return `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`;
}
