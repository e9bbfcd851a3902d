const lineFeed = 0x0a;
const carriageReturn = 0x0d;

/** How much of a line is looked at, in bytes. It is enough for the headers that say where a request ends. */
const lineBytesMax = 64;

const plainFraming = /^(?:content-length: *(\d{1,15})|transfer-encoding: *(chunked)) *\r?$/i;

/** The lines that a client sends next. Once it is `unknown`, nothing is changed any more. */
type Expected = 'headers' | 'chunk-size' | 'trailers' | 'unknown';

/**
 * Puts a carriage return before each bare line feed in the request lines and headers of an HTTP/1 connection (RFC 9112,
 * section 2.2). Go's servers accept those, and scripts send them. Node's parser does only in a mode that also accepts
 * ambiguous bodies.
 *
 * Bodies are never changed. If it is not plain where one ends, the rest of the connection is left to the parser.
 */
export class LineEnds {
  #expected: Expected = 'headers';
  /** The beginning of the line that has not ended yet. */
  #line = '';
  #lastByte = 0;
  /** What follows the headers that are being read: so many bytes, chunks, or something else. */
  #body: number | 'chunk-size' | 'unknown' | undefined;
  #bodyBytesLeft = 0;

  /** Takes the next bytes of the connection, and returns them for the parser. */
  complete(input: Uint8Array): Uint8Array {
    const bytes = Buffer.from(input.buffer, input.byteOffset, input.length);
    const parts: Uint8Array[] = [];
    let copied = 0;
    for (let at = 0; at < bytes.length && this.#expected !== 'unknown';) {
      const skipped = Math.min(this.#bodyBytesLeft, bytes.length - at);
      this.#bodyBytesLeft -= skipped;
      at += skipped;
      const found = bytes.indexOf(lineFeed, at);
      const end = found < 0 ? bytes.length : found;
      this.#line += bytes.toString('latin1', at, Math.min(end, at + lineBytesMax - this.#line.length));
      if (end > at) this.#lastByte = bytes[end - 1] as number;
      if (found < 0) break;
      if (this.#lastByte !== carriageReturn && this.#expected === 'headers') {
        parts.push(bytes.subarray(copied, end), Uint8Array.of(carriageReturn));
        copied = end;
      }
      this.#endLine();
      at = end + 1;
    }
    return parts.length === 0 ? input : Buffer.concat([...parts, bytes.subarray(copied)]);
  }

  #endLine(): void {
    const line = this.#line;
    this.#line = '';
    this.#lastByte = 0;
    if (this.#expected === 'chunk-size') {
      const size = Number.parseInt(/^[\da-f]{1,12}(?=[\r;])/i.exec(line)?.[0] ?? '', 16);
      // The data has a line end of its own.
      if (size > 0) this.#bodyBytesLeft = size + 2;
      else this.#expected = size === 0 ? 'trailers' : 'unknown';
    } else if (this.#expected === 'trailers') {
      if (line === '\r') this.#expected = 'headers';
    } else if (line === '' || line === '\r') {
      if (typeof this.#body === 'string') this.#expected = this.#body;
      else this.#bodyBytesLeft = this.#body ?? 0;
      this.#body = undefined;
    } else if (/^(\s|content-length[:\s]|transfer-encoding[:\s]|upgrade[:\s])/i.test(line)) {
      const [, length, chunked] = plainFraming.exec(line) ?? [];
      const isPlain = this.#body === undefined && line.length < lineBytesMax && (length ?? chunked) !== undefined;
      this.#body = isPlain ? (chunked ? 'chunk-size' : Number(length)) : 'unknown';
    }
  }
}
