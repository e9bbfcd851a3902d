/**
 * Decodes a file that people edit: UTF-8, or UTF-16 if it has a byte order mark, as some editors on Windows write. The
 * mark is not part of the text.
 *
 * @param isStrict throw an `Error` that names the line, instead of replacing what is invalid
 */
export function decodeText(bytes: Uint8Array, isStrict = false): string {
  const [first, second] = bytes;
  const encoding =
    first === 0xff && second === 0xfe ? 'UTF-16LE' : first === 0xfe && second === 0xff ? 'UTF-16BE' : 'UTF-8';
  try {
    return new TextDecoder(encoding, { fatal: isStrict }).decode(bytes);
  } catch {
    const [before = ''] = new TextDecoder(encoding).decode(bytes).split('\ufffd', 1);
    throw new Error(`line ${before.split('\n').length}: this is not valid ${encoding}: save the file as UTF-8`);
  }
}
