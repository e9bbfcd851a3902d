import type { ErrorCode } from '../frame/http2-error.ts';
import { checkHeaders, isHeaderBlock, isInformational, type OutgoingHeaders } from '../hpack/header-block.ts';
import type { HeaderField } from '../hpack/header-entry.ts';
import type { ServerStream, StreamHandler } from './stream.ts';
import { StreamState } from './stream-state.ts';

/** A request and its response. */
export class ServerStreamState extends StreamState implements ServerStream {
  responded = false;
  /** Set as soon as `onStream` has returned. Nothing can arrive before that. */
  handler: StreamHandler<ServerStream> | undefined = undefined;

  respond(headers: OutgoingHeaders, endStream: boolean): void {
    if (this.closed || this.responded) return;
    checkHeaders(headers);
    const informational = isHeaderBlock(headers) ? headers.informational : isInformational(headers);
    if (informational) {
      this.owner.sendHeaders(this.id, headers, false);
      return;
    }
    this.responded = true;
    this.owner.sendHeaders(this.id, headers, endStream);
    if (!endStream) return;
    this.localEnded = true;
    this.owner.localSideDone(this);
  }

  answer(headers: OutgoingHeaders, data: Uint8Array | readonly Uint8Array[], trailers: OutgoingHeaders): void {
    this.respond(headers, false);
    this.sendData(data, false);
    this.sendTrailers(trailers);
  }

  tellData(bytes: Uint8Array, endStream: boolean, isLent: boolean): void {
    this.handler?.onData(this, bytes, endStream, isLent);
  }

  tellTrailers(trailers: readonly HeaderField[]): void {
    this.handler?.onTrailers(this, trailers);
  }

  tellReset(code: ErrorCode): void {
    this.handler?.onReset(this, code);
  }

  tellWritable(): void {
    this.handler?.onWritable(this);
  }
}
