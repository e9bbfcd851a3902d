import { nameMatcher } from '../../matching/name-matcher.ts';
import { parseKeyText } from '../../matching/typed-key.ts';
import type { SearchProgress, SearchRequest } from './search-messages.ts';

type Match = SearchProgress['matches'][number];
type Candidate = { readonly key: Uint8Array; readonly value: Uint8Array };

/** Characters shown before and after a match in a value. */
const excerptContext = 40;

/**
 * Returns a function that says whether a key matches. Case does not matter. A name matches if it contains every
 * word of the text, and a value if it contains the text as it is. Both may be written with escapes.
 */
export function matcher({
  text,
  in: place,
}: Pick<SearchRequest, 'text' | 'in'>): (each: Candidate) => Match | undefined {
  if (place === 'names') {
    const matches = nameMatcher(text);
    return ({ key }) => (matches(key) ? { key: toBase64(key) } : undefined);
  }
  const wanted = text.toLowerCase();
  const escaped = text.includes('\\') ? viewOf(parseKeyText(text)) : undefined;
  return ({ key, value }) => {
    const content = textOf(value);
    let at = content.toLowerCase().indexOf(wanted);
    const offset = at < 0 && escaped !== undefined ? viewOf(value).indexOf(escaped) : -1;
    if (offset >= 0) at = textOf(value.subarray(0, offset)).length;
    if (at < 0) return undefined;
    const excerpt = content.slice(Math.max(0, at - excerptContext), at + wanted.length + excerptContext);
    return { key: toBase64(key), excerpt };
  };
}

function textOf(bytes: Uint8Array): string {
  return viewOf(bytes).toString('utf8');
}

function toBase64(bytes: Uint8Array): string {
  return viewOf(bytes).toString('base64');
}

function viewOf({ buffer, byteOffset, length }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, length);
}
