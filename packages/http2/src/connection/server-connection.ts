import { max31Bits } from '../frame/frame.ts';
import { ErrorCode } from '../frame/http2-error.ts';
import { SettingId } from '../frame/settings.ts';
import { Malformed, readRequest, readTrailers } from '../headers/message-headers.ts';
import type { RequestHeaders } from '../headers/request-headers.ts';
import { BlockCache } from '../hpack/block-cache.ts';
import { ServerStreamState } from '../stream/server-stream-state.ts';
import type { ServerStream, StreamHandler } from '../stream/stream.ts';
import type { Transport } from '../transport/transport.ts';
import { Http2Connection } from './connection.ts';
import type { CloseReason, ConnectionOptions } from './connection-options.ts';
import { protocolError } from './incoming-frames.ts';

/** From this value on, `concurrentStreamsMax` means no limit. It is also the largest value that a setting can have. */
const unlimitedStreams = 2 ** 32 - 1;

/** Receives the events of a server's connections. One object may serve many connections. */
export interface ServerHandler {
  /**
   * A request has arrived. Returns the handler for the rest of the stream. With `endStream` there is no more data, so
   * only `onReset` and `onWritable` may follow. The handler may answer immediately.
   */
  onStream(
    stream: ServerStream,
    headers: RequestHeaders,
    endStream: boolean,
    connection: Http2ServerConnection,
  ): StreamHandler<ServerStream>;
  /** The client sent a PING, which the connection answers. Useful for a keepalive policy. */
  onPing?(connection: Http2ServerConnection): void;
  /** Data waits for the client or the transport. Also called when more is added. */
  onWaiting?(connection: Http2ServerConnection): void;
  /** The connection is over. Its streams were notified first. */
  onClose?(connection: Http2ServerConnection, reason: CloseReason): void;
}

/**
 * The server's end of a connection: decides which streams may be opened, and validates requests. Sends its SETTINGS
 * immediately and expects the client's preface. If a handler throws, the connection ends with INTERNAL_ERROR and
 * `onClose` receives the `error`.
 */
export class Http2ServerConnection extends Http2Connection<ServerStreamState> {
  readonly #handler: ServerHandler;
  readonly #requests = new BlockCache<RequestHeaders>();
  #highestStreamId = 0;
  /** Streams above this one arrived after our final GOAWAY and are not processed. */
  #lastAcceptedStreamId = max31Bits;

  constructor(transport: Transport, handler: ServerHandler, options: ConnectionOptions = {}) {
    super(transport, options, true);
    this.#handler = handler;
    const { limits } = this;
    // Omitting the setting means no limit.
    const limited = limits.concurrentStreamsMax < unlimitedStreams;
    this.start([
      [SettingId.HeaderTableSize, limits.headerTableBytesMax],
      ...(limited ? [[SettingId.MaxConcurrentStreams, limits.concurrentStreamsMax] as const] : []),
      [SettingId.InitialWindowSize, limits.streamWindowBytes],
      [SettingId.MaxFrameSize, limits.frameBytesMax],
      [SettingId.MaxHeaderListSize, limits.headerListBytesMax],
    ]);
  }

  protected lastStreamId(): number {
    return Math.min(this.#highestStreamId, this.#lastAcceptedStreamId);
  }

  protected isIdle(streamId: number): boolean {
    return streamId > this.#highestStreamId || streamId % 2 === 0;
  }

  protected onHeaderBlock(
    streamId: number,
    endStream: boolean,
    selfDependent: boolean,
    bytes: Buffer,
    start: number,
    end: number,
  ): void {
    if (streamId % 2 === 0) throw protocolError(`a request on stream ${streamId}, which is not odd`, '5.1.1');
    if (streamId <= this.#highestStreamId) {
      this.#onLaterBlock(streamId, endStream, bytes, start, end);
      return;
    }
    const request = this.#decodeRequest(bytes, start, end);
    this.streams.closed.addOpened(this.#highestStreamId, streamId);
    this.#highestStreamId = streamId;
    if (streamId > this.#lastAcceptedStreamId) this.streams.closed.addReset(streamId, 'reset-by-us');
    else if (selfDependent) this.streams.refuse(streamId, ErrorCode.ProtocolError);
    else if (request instanceof Malformed) this.streams.refuse(streamId, ErrorCode.ProtocolError);
    else if (request === undefined) this.streams.refuse(streamId, ErrorCode.EnhanceYourCalm, 'header_list');
    else if (this.streams.openForPeer >= this.limits.concurrentStreamsMax) this.#refuseForRoom(streamId);
    else if (this.streams.scheduler.heldBytes > this.limits.connectionQueueBytesMax) {
      this.streams.refuseKindly(streamId, ErrorCode.RefusedStream, 'send_queue');
    } else this.#open(streamId, request, endStream);
  }

  /** Refuses a stream above the limit. This does not count against a client that has not seen the limit yet. */
  #refuseForRoom(streamId: number): void {
    if (this.frames.settingsAcknowledged) this.streams.refuse(streamId, ErrorCode.RefusedStream, 'concurrent_streams');
    else this.streams.refuseKindly(streamId, ErrorCode.RefusedStream, 'concurrent_streams');
  }

  #open(streamId: number, request: RequestHeaders, endStream: boolean): void {
    const stream = new ServerStreamState(
      streamId,
      this.streams,
      this.frames.peer.streamWindowBytes,
      this.streams.streamReceiveWindow,
    );
    if (endStream) {
      if (request.contentLength > 0) {
        this.streams.refuse(streamId, ErrorCode.ProtocolError);
        return;
      }
      stream.remoteEnded = true;
    } else stream.contentLeft = request.contentLength;
    this.streams.add(stream);
    this.guards.progress();
    stream.handler = this.#handler.onStream(stream, request, endStream, this);
  }

  /** Decodes the request in a header block. Returns `undefined` if it exceeds the limit. */
  #decodeRequest(bytes: Buffer, start: number, end: number): RequestHeaders | Malformed | undefined {
    const { decoder } = this.frames;
    const known = this.#requests.find(bytes, start, end, decoder.tableChanges);
    if (known !== undefined) return known;
    const block = decoder.decode(bytes, start, end);
    if (block.truncated) return undefined;
    const request = readRequest(block.entries);
    if (block.repeatable && !(request instanceof Malformed)) {
      this.#requests.store(bytes, start, end, decoder.tableChanges, request);
    }
    return request;
  }

  /** Handles a further header block on a stream: trailers, or an error. */
  #onLaterBlock(streamId: number, endStream: boolean, bytes: Buffer, start: number, end: number): void {
    const block = this.frames.decoder.decode(bytes, start, end);
    const stream = this.streams.open.get(streamId);
    if (stream === undefined) {
      this.frames.onClosedStream(streamId);
      return;
    }
    const trailers = readTrailers(block.entries);
    if (stream.remoteEnded) this.streams.fail(stream, ErrorCode.StreamClosed);
    else if (block.truncated) this.streams.fail(stream, ErrorCode.EnhanceYourCalm, 'header_list');
    else if (!endStream || trailers instanceof Malformed || stream.contentLeft > 0) {
      this.streams.fail(stream, ErrorCode.ProtocolError);
    } else {
      stream.remoteEnded = true;
      stream.tellTrailers(trailers);
      this.streams.remoteSideDone(stream);
    }
  }

  protected override onWaiting(): void {
    this.#handler.onWaiting?.(this);
  }

  protected override onPing(): void {
    this.#handler.onPing?.(this);
  }

  protected onGoAway(): void {
    // The client opens no more streams. It lets its open streams finish, then closes the connection.
  }

  /**
   * RFC 9113 section 6.8: the first GOAWAY asks the client to stop. Once it answers our PING, all requests that were in
   * flight have arrived, and the second GOAWAY names the last one accepted.
   */
  protected announceEnd(): void {
    this.writer.goAway(max31Bits, ErrorCode.NoError, 'shutting down');
    const settle = () => {
      if (this.closed || this.#lastAcceptedStreamId !== max31Bits) return;
      this.#lastAcceptedStreamId = this.#highestStreamId;
      this.writer.goAway(this.#lastAcceptedStreamId, ErrorCode.NoError, 'shutting down');
      this.closeAfterStreams();
    };
    this.ping(settle);
    this.clock.setTimer(this.limits.lingerMs, settle);
  }

  protected tellClosed(reason: CloseReason): void {
    this.#handler.onClose?.(this, reason);
  }
}
