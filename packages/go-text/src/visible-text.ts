/**
 * Characters that are invisible or change how their neighbours are displayed: control characters, which command a
 * terminal, invisible formatting, and marks that reverse the text direction, which make one key look like another.
 */
const unseen = String.raw`[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Co}\p{Cn}\p{Cs}]`;
const unseenInText = new RegExp(String.raw`(?![\n\t])${unseen}`, 'gu');
const unseenInKeys = new RegExp(String.raw`\\|${unseen}`, 'gu');

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * Shows text or bytes to a person, on a terminal or in a browser. Invisible characters become `\x1b` or `\u{202e}`, and
 * bytes that are not UTF-8 become `\xff`. Line breaks and tabs stay.
 */
export function visibleText(data: string | Uint8Array): string {
  return (typeof data === 'string' ? data : losslessText(data)).replace(unseenInText, escapeCharacter);
}

/** Like `visibleText`, but also escapes line breaks, tabs and backslashes, so that the key can be typed as shown. */
export function keyText(key: Uint8Array): string {
  return losslessText(key).replace(unseenInKeys, escapeCharacter);
}

/**
 * Decodes UTF-8 so that different bytes never become the same text. A byte that is not UTF-8 becomes the lone surrogate
 * U+DC00 plus its value, which no UTF-8 decodes to. Python calls this `surrogateescape`.
 */
export function losslessText(bytes: Uint8Array): string {
  let text = '';
  let start = 0;
  for (let at = 0; at < bytes.length;) {
    const length = sequenceLength(bytes, at);
    if (length === 0) {
      text += decoder.decode(bytes.subarray(start, at)) + String.fromCharCode(0xdc00 + (bytes[at] ?? 0));
      start = at + 1;
    }
    at += length || 1;
  }
  return text + decoder.decode(bytes.subarray(start));
}

/** The length of the UTF-8 sequence at a position, or 0 if it is malformed (RFC 3629, section 4). */
function sequenceLength(bytes: Uint8Array, at: number): number {
  const first = bytes[at] ?? 0;
  if (first < 0x80) return 1;
  if (first < 0xc2 || first > 0xf4) return 0;
  // The range of the second byte rules out padded sequences, surrogates and numbers beyond Unicode.
  const second = bytes[at + 1] ?? 0;
  if (second < (first === 0xe0 ? 0xa0 : first === 0xf0 ? 0x90 : 0x80)) return 0;
  if (second > (first === 0xed ? 0x9f : first === 0xf4 ? 0x8f : 0xbf)) return 0;
  const length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  for (let next = 2; next < length; next++) if (((bytes[at + next] ?? 0) & 0xc0) !== 0x80) return 0;
  return length;
}

function escapeCharacter(character: string): string {
  if (character === '\\') return '\\\\';
  const code = character.codePointAt(0) ?? 0;
  return code < 0x80 || (code >= 0xdc80 && code <= 0xdcff) ? escapeByte(code & 0xff) : `\\u{${code.toString(16)}}`;
}

function escapeByte(byte: number): string {
  return `\\x${byte.toString(16).padStart(2, '0')}`;
}
