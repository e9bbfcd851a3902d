/** The bytes of an argument or of a line of input, even if they are not UTF-8: the reverse of `losslessText`. */
export function losslessBytes(text: string): Buffer {
  const parts = text.split(/([\udc80-\udcff]+)/u);
  return Buffer.concat(parts.map((part, index) => Buffer.from(part, index % 2 === 0 ? 'utf8' : 'latin1')));
}
