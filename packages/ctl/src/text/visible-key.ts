import { visibleText } from '@quorate/go-text';

/** Shows a key, or a sentence about one, in a single line. */
export function visibleKey(key: string | Uint8Array): string {
  return visibleText(key).replaceAll('\n', '\\n');
}
