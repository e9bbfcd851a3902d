import { allocateOwned, free, type OwnedBytes } from '@quorate/ports';
import { frameHeaderBytes, readUint31 } from './frame.ts';
import { ErrorCode, Http2Error } from './http2-error.ts';

/** Receives the frames found by a `FrameReader`. */
export interface FrameSink {
  /** True if no more frames are wanted. The rest of the input is then dropped. */
  readonly closed: boolean;
  /** Handles one complete frame. Its payload is `bytes[start, end)`, which is lent if the last chunk is. */
  onFrame(type: number, flags: number, streamId: number, bytes: Buffer, start: number, end: number): void;
}

/** Initial buffer size for a frame that arrives in pieces, in bytes. */
const partialBytesMin = 256;

/** The buffer grows to at most this many times the bytes received, whatever length the frame header promises. */
const promisedFactorMax = 8;

/**
 * Splits the bytes of a connection into frames. Nearly all frames lie in a single chunk and are passed on in place.
 * Only a frame that spans chunks is copied into a buffer of its own.
 */
export class FrameReader {
  readonly #sink: FrameSink;
  readonly #frameBytesMax: number;
  /** The first `#gathered` bytes of a frame that is still incomplete. */
  #partial: OwnedBytes | undefined;
  #gathered = 0;

  /** `frameBytesMax`: longest payload accepted, in bytes. */
  constructor(sink: FrameSink, frameBytesMax: number) {
    this.#sink = sink;
    this.#frameBytesMax = frameBytesMax;
  }

  /**
   * Processes a chunk from `offset` on. Throws an `Http2Error` with FRAME_SIZE_ERROR if a frame is too long, and
   * anything the sink throws.
   */
  read(chunk: Buffer, offset: number, isLent = false): void {
    const sink = this.#sink;
    let at = this.#gathered > 0 ? this.#complete(chunk, offset, isLent) : offset;
    const end = chunk.length;
    while (end - at >= frameHeaderBytes && !sink.closed) {
      const payload = at + frameHeaderBytes;
      const next = payload + this.#payloadBytes(chunk, at);
      if (next > end) break;
      const type = chunk[at + 3] as number;
      const flags = chunk[at + 4] as number;
      at = next;
      sink.onFrame(type, flags, readUint31(chunk, payload - 4), chunk, payload, next);
    }
    if (at >= end || sink.closed) return;
    this.#gather(chunk, at, end, end - at >= frameHeaderBytes ? frameHeaderBytes + this.#payloadBytes(chunk, at) : 0);
  }

  #payloadBytes(bytes: Uint8Array, at: number): number {
    const length = ((bytes[at] as number) << 16) | ((bytes[at + 1] as number) << 8) | (bytes[at + 2] as number);
    if (length > this.#frameBytesMax) {
      throw new Http2Error(
        ErrorCode.FrameSizeError,
        `a frame of ${length} bytes, the limit is ${this.#frameBytesMax} (RFC 9113 section 4.2)`,
      );
    }
    return length;
  }

  /** Adds to the incomplete frame, and passes it on once it is complete. Returns the offset after the bytes used. */
  #complete(chunk: Buffer, offset: number, isLent: boolean): number {
    let at = offset;
    if (this.#gathered < frameHeaderBytes) {
      at += this.#gather(chunk, at, Math.min(chunk.length, at + frameHeaderBytes - this.#gathered), 0);
      if (this.#gathered < frameHeaderBytes) return at;
    }
    const length = frameHeaderBytes + this.#payloadBytes(this.#partial as OwnedBytes, 0);
    at += this.#gather(chunk, at, Math.min(chunk.length, at + length - this.#gathered), length);
    if (this.#gathered < length) return at;
    const owned = this.#partial as OwnedBytes;
    const frame = Buffer.from(owned.buffer);
    this.#partial = undefined;
    this.#gathered = 0;
    this.#sink.onFrame(frame[3] as number, frame[4] as number, readUint31(frame, 5), frame, frameHeaderBytes, length);
    if (isLent) free(owned);
    return at;
  }

  /** `frameBytes` is the length of the whole frame, or 0 if that is not known yet. */
  #gather(chunk: Buffer, start: number, end: number, frameBytes: number): number {
    const needed = this.#gathered + end - start;
    let partial = this.#partial;
    if (partial === undefined || needed > partial.length) {
      const larger = allocateOwned(Math.max(partialBytesMin, Math.min(frameBytes, needed * promisedFactorMax)));
      if (partial !== undefined) {
        larger.set(partial.subarray(0, this.#gathered));
        free(partial);
      }
      partial = larger;
      this.#partial = larger;
    }
    chunk.copy(partial, this.#gathered, start, end);
    this.#gathered = needed;
    return end - start;
  }
}
