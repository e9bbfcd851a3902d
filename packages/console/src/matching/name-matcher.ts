import { parseKeyText } from './typed-key.ts';

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** The words of a search, with their escapes resolved. */
function wordsOf(text: string): readonly Uint8Array[] {
  return (text.match(/\S+/g) ?? []).map(parseKeyText);
}

/** Returns a function that says whether a key contains every word of a text. Case does not matter. */
export function nameMatcher(text: string): (key: Uint8Array) => boolean {
  const words = wordsOf(text).map((bytes) => {
    const word = decoder.decode(bytes).toLowerCase();
    // All bytes that are not UTF-8 decode to the same character.
    return { word, bytes: word.includes('\ufffd') ? `,${bytes.join()},` : undefined };
  });
  return (key) => {
    const name = decoder.decode(key).toLowerCase();
    return words.every(
      ({ word, bytes }) => name.includes(word) && (bytes === undefined || `,${key.join()},`.includes(bytes)),
    );
  };
}
