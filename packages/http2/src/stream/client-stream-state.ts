import type { ErrorCode } from '../frame/http2-error.ts';
import type { HeaderField } from '../hpack/header-entry.ts';
import type { ResponseHandler } from './stream.ts';
import { type StreamOwner, StreamState } from './stream-state.ts';

/** One of our requests and its response so far. */
export class ClientStreamState extends StreamState {
  readonly handler: ResponseHandler;
  /** The final headers (status 200 or above) have arrived. */
  headersReceived = false;

  constructor(id: number, owner: StreamOwner, sendWindow: number, receiveWindow: number, handler: ResponseHandler) {
    super(id, owner, sendWindow, receiveWindow);
    this.handler = handler;
  }

  tellData(bytes: Uint8Array, endStream: boolean, isLent: boolean): void {
    this.handler.onData(this, bytes, endStream, isLent);
  }

  tellTrailers(trailers: readonly HeaderField[]): void {
    this.handler.onTrailers(this, trailers);
  }

  tellReset(code: ErrorCode): void {
    this.handler.onReset(this, code);
  }

  tellWritable(): void {
    this.handler.onWritable(this);
  }
}
