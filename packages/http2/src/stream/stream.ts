import type { ErrorCode } from '../frame/http2-error.ts';
import type { ResponseHeaders } from '../headers/request-headers.ts';
import type { OutgoingHeaders } from '../hpack/header-block.ts';
import type { HeaderField } from '../hpack/header-entry.ts';

/**
 * What both sides can do with a stream. Calls on a stream that is already over have no effect and do not throw. Headers
 * and trailers with invalid characters throw a `TypeError`, and nothing is sent.
 */
export interface Http2Stream {
  readonly id: number;
  /** True once both sides have ended the stream, or either has reset it. */
  readonly closed: boolean;
  /** True once the peer has sent everything (END_STREAM). */
  readonly remoteEnded: boolean;
  /** True once this side has sent or queued END_STREAM. */
  readonly localEnded: boolean;
  /** Bytes passed to `sendData` that are waiting for a window or the transport. */
  readonly queuedBytes: number;
  /** False while `queuedBytes` is above `streamQueueBytesMax`. `onWritable` reports when it becomes true again. */
  readonly writable: boolean;
  /**
   * Queues DATA. The parts are sent one after the other and must not be modified until then. As far as windows allow,
   * everything queued in a turn is sent in one write. Returns `writable`.
   */
  sendData(data: Uint8Array | readonly Uint8Array[], endStream: boolean): boolean;
  /** Calls `onTaken` once the stream refers to none of the data queued so far. It must not use the stream. */
  whenTaken(onTaken: () => void): void;
  /** Ends this side with trailers, after all queued data. */
  sendTrailers(trailers: OutgoingHeaders): void;
  /** Ends both sides immediately and drops queued data. The handler gets no more callbacks. */
  reset(code: ErrorCode): void;
  /**
   * Returns credit for `bytes` delivered by `onData`, so that the peer may send more. Must eventually be called for all
   * bytes. Any remaining credit is returned when the stream closes.
   */
  consumed(bytes: number): void;
  /**
   * Returns credit for `bytes` delivered by `onData` to the connection only, for a handler that keeps the data. Other
   * streams can then continue. This one continues when `allow` increases its window.
   */
  stored(bytes: number): void;
  /** Bytes that the peer may still send on this stream. */
  readonly receiveWindow: number;
  /** Increases the stream's window by `bytes`. */
  allow(bytes: number): void;
}

/** A stream as the server sees it. */
export interface ServerStream extends Http2Stream {
  /** True once the final headers have been sent. */
  readonly responded: boolean;
  /** Sends response headers, starting with `:status`. After a status below 200, the final headers must still follow. */
  respond(headers: OutgoingHeaders, endStream: boolean): void;
  /**
   * Sends a complete response in one call: headers, one message and trailers. Cheaper than `respond`, `sendData` and
   * `sendTrailers` in sequence, with the same result.
   */
  answer(headers: OutgoingHeaders, data: Uint8Array | readonly Uint8Array[], trailers: OutgoingHeaders): void;
}

/** A stream as the client sees it. */
export type ClientStream = Http2Stream;

/** Receives the peer's actions on a stream. One object may serve many streams. */
export interface StreamHandler<Stream extends Http2Stream> {
  /**
   * Data has arrived. It may be empty if `endStream` is set. `bytes` is a view of the transport's chunk and may be kept
   * as long as needed, which keeps the whole chunk alive. Only a transport that lends its chunks sets `isLent`:
   * then copy what you keep. Return credit with `stream.consumed`, except after `endStream`.
   */
  onData(stream: Stream, bytes: Uint8Array, endStream: boolean, isLent?: boolean): void;
  /** The peer has ended its side with trailers. */
  onTrailers(stream: Stream, trailers: readonly HeaderField[]): void;
  /**
   * The stream ended early. The peer reset it, this side reset it because of an error by the peer, or the connection
   * was lost. Called at most once, and never after our own `reset`.
   */
  onReset(stream: Stream, code: ErrorCode): void;
  /** `writable` has become true again. */
  onWritable(stream: Stream): void;
}

/** Receives the response to a request. */
export interface ResponseHandler extends StreamHandler<ClientStream> {
  /** Headers have arrived. Informational ones (status below 200) may precede the final ones. */
  onHeaders(stream: ClientStream, headers: ResponseHeaders, endStream: boolean): void;
}
