import { visibleText } from '@quorate/ports/internal';

/** Shows a key, or a sentence about one, in a single line. */
export function visibleKey(key: string | Uint8Array): string {
  return visibleText(key).replaceAll('\n', '\\n');
}
