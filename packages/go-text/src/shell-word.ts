import { visibleText } from './visible-text.ts';

/** No shell gives these characters a meaning, except zsh to a leading `=` and PowerShell to a leading `@`. */
const plain = /^[\w%+:,./-][\w@%+=:,./-]*$/;

/** PowerShell also ends a string at a typographic quote, and fish has escapes within single quotes. */
const endsQuotes = /^['\u2018-\u201b\\]$/;

const encoder = new TextEncoder();

/**
 * Writes a text as one word of a command that we print for pasting, in quotes if it needs them. Every name, path and
 * URL in such a command goes through here, because others choose them: a member may be called `db$(reboot)`.
 *
 * bash and zsh read back exactly `text`. So do dash and fish, unless it has an invisible character, which is written as
 * an escape because it would edit the line that it is pasted into. PowerShell may split the word, but runs nothing.
 */
export function shellWord(text: string): string {
  if (plain.test(text)) return text;
  let word = '';
  let literal = '';
  for (const character of text) {
    const special = specialOf(character);
    if (special === undefined) literal += character;
    else [word, literal] = [`${word}${literal && `'${literal}'`}${special}`, ''];
  }
  return literal === '' && word !== '' ? word : `${word}'${literal}'`;
}

/** Writes a command, or a part of one, from its words. */
export function shellCommand(...words: readonly string[]): string {
  return words.map(shellWord).join(' ');
}

/** How to write a character that cannot stand between single quotes. Undefined for all others. */
function specialOf(character: string): string | undefined {
  if (endsQuotes.test(character)) return character === '\\' ? '"\\\\"' : `"${character}"`;
  if (!/[\n\t]/.test(character) && visibleText(character) === character) return undefined;
  // `losslessText` represents a byte that is not UTF-8 by a lone surrogate.
  const bytes = /^[\udc80-\udcff]$/.test(character) ? [character.charCodeAt(0) - 0xdc00] : encoder.encode(character);
  return `$'${Array.from(bytes, (byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('')}'`;
}
