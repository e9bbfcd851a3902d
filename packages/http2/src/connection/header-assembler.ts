import { ErrorCode, Http2Error } from '../frame/http2-error.ts';
import { FloodError } from '../limits/flood-guard.ts';

/**
 * Assembles a header block that is split over HEADERS and CONTINUATION frames (RFC 9113 section 6.10). Nearly every
 * block fits into one frame and does not need this.
 */
export class HeaderAssembler {
  readonly #blockBytesMax: number;
  readonly #continuationsMax: number;
  readonly #parts: Buffer[] = [];
  #bytes = 0;
  #continuations = 0;
  /** The stream whose header block is incomplete; 0 if there is none. */
  streamId = 0;
  /** Flags of the HEADERS frame that began the block. */
  flags = 0;
  /** The stream declared a dependency on itself. */
  selfDependent = false;

  constructor(blockBytesMax: number, continuationsMax: number) {
    this.#blockBytesMax = blockBytesMax;
    this.#continuationsMax = continuationsMax;
  }

  /** Starts a block with its first fragment. */
  begin(streamId: number, flags: number, selfDependent: boolean, fragment: Buffer): void {
    this.streamId = streamId;
    this.flags = flags;
    this.selfDependent = selfDependent;
    this.#continuations = 0;
    this.#add(fragment);
  }

  /**
   * Adds the fragment of a CONTINUATION frame. Throws an `Http2Error` if the frame is unexpected or exceeds a limit.
   */
  continue(streamId: number, fragment: Buffer): void {
    if (this.streamId === 0 || streamId !== this.streamId) {
      throw new Http2Error(
        ErrorCode.ProtocolError,
        `CONTINUATION on stream ${streamId}, which has no open header block (RFC 9113 section 6.10)`,
      );
    }
    if (++this.#continuations > this.#continuationsMax) throw new FloodError('continuation_flood');
    this.#add(fragment);
  }

  /** Ends the block and returns its bytes. */
  finish(): Buffer {
    const block = Buffer.concat(this.#parts);
    this.#parts.length = 0;
    this.#bytes = 0;
    this.streamId = 0;
    return block;
  }

  #add(fragment: Buffer): void {
    this.#bytes += fragment.length;
    if (this.#bytes > this.#blockBytesMax) throw new FloodError('header_block');
    this.#parts.push(Buffer.from(fragment));
  }
}
