import { signal } from '@preact/signals';
import type { Bytes } from '../gateway/bytes.ts';

export const pageNames = ['cluster', 'keys', 'usage', 'live', 'clients', 'leases', 'users', 'backups'] as const;
export type PageName = (typeof pageNames)[number];

/** The page and parameters in the address. The part after `#` is never sent to the server. */
export interface PageLocation {
  readonly page: PageName;
  readonly parameters: Readonly<Record<string, string>>;
}

export const place = signal<PageLocation>(parsePlace(window.location.hash));

window.addEventListener('hashchange', () => {
  place.value = parsePlace(window.location.hash);
});

function parsePlace(hash: string): PageLocation {
  const [name = '', query = ''] = hash.replace(/^#\/?/, '').split('?', 2);
  const parameters: Record<string, string> = {};
  for (const pair of query.split('&').filter((each) => each !== '')) {
    const mark = pair.indexOf('=');
    parameters[mark < 0 ? pair : pair.slice(0, mark)] = mark < 0 ? '' : pair.slice(mark + 1);
  }
  return { page: pageNames.find((each) => each === name) ?? 'cluster', parameters };
}

/** Builds the address of a page. Values must already be encoded ({@link keyToAddress}) or need no encoding. */
export function addressOf(page: PageName, parameters: Readonly<Record<string, string | undefined>> = {}): string {
  const pairs = Object.entries(parameters).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}=${value}`],
  );
  return `#/${page}${pairs.length > 0 ? `?${pairs.join('&')}` : ''}`;
}

export function goTo(page: PageName, parameters: Readonly<Record<string, string | undefined>> = {}): void {
  window.location.hash = addressOf(page, parameters);
}

/**
 * Encodes a key for the address. Every byte that is not plain text is percent-encoded, so any key can be represented.
 */
export function keyToAddress(key: Uint8Array): string {
  let text = '';
  for (const byte of key) {
    const character = String.fromCharCode(byte);
    text += /[\w.~/:@-]/.test(character) && byte < 0x80 ? character : `%${byte.toString(16).padStart(2, '0')}`;
  }
  return text;
}

export function keyFromAddress(text: string): Bytes {
  const bytes: number[] = [];
  for (let i = 0; i < text.length; i++) {
    const escaped = /^%([0-9a-f]{2})/i.exec(text.slice(i, i + 3))?.[1];
    bytes.push(escaped === undefined ? text.charCodeAt(i) & 0xff : Number.parseInt(escaped, 16));
    if (escaped !== undefined) i += 2;
  }
  return Uint8Array.from(bytes);
}
