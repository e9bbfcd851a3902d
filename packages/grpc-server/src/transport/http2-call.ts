import {
  ErrorCode,
  type HeaderField,
  type Http2Clock,
  type RequestHeaders,
  type ServerStream,
  type StreamHandler,
} from '@quorate/http2';
import { copyWithRoom } from '@quorate/protocol/wire';
import { type Gate, limits, type Place } from '@quorate/scheduler';
import { CompressedOutput } from '../message/compressed-output.ts';
import { decompress, type Encoding } from '../message/compression.ts';
import {
  type EncodedMessage,
  prefixBytes,
  readPrefixLength,
  type StreamedMessage,
  viewOf,
} from '../message/framing.ts';
import { MessageReader } from '../message/message-reader.ts';
import { framedParts, prefixOf } from '../message/prefix.ts';
import { ReceiveBuffer } from '../message/receive-buffer.ts';
import type { RequestMemory } from '../message/request-memory.ts';
import type { Peer } from '../rpc/call.ts';
import { openStream, runUnary } from '../rpc/run-call.ts';
import { ServerCall } from '../rpc/server-call.ts';
import type { ServerCore } from '../rpc/server-core.ts';
import { type MessageSource, StreamPump } from '../rpc/stream-pump.ts';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import type { GrpcRoute } from './request-route.ts';
import { closingTrailers, openingHeaders, trailersOnly } from './response-headers.ts';

/**
 * How much a client may send on a stream before we allow more, in bytes. Same as in grpc-go; nearly every request fits.
 */
export const streamWindowBytes: number = 64 * 1024;

/** Approximate memory of an open call, excluding its messages, in bytes. */
const callBytes = 2 * 1024;

/**
 * Shared because creating an error takes as long as serving a small request, and a lost connection can cancel thousands
 * of calls.
 */
const clientIsGone = new RpcError(StatusCode.Canceled, 'context canceled');

/** State shared by the calls of a connection. */
export interface CallConnection {
  readonly core: ServerCore;
  readonly peer: Peer;
  /** Accounts for the memory held by requests. */
  readonly memory: RequestMemory;
  /**
   * Admits large messages in turns. Until its turn, each has sent no more than its stream's initial window. A client
   * with a thousand large requests in progress is therefore served without filling the memory.
   */
  readonly largeMessages: Gate;
  readonly clock: Http2Clock;
  /** Drops the connection, with all its calls. */
  disconnect(reason: string): void;
}

/** A call received on an HTTP/2 stream. */
export class Http2Call extends ServerCall implements StreamHandler<ServerStream>, MessageSource {
  readonly #connection: CallConnection;
  readonly #stream: ServerStream;
  readonly #headers: RequestHeaders;
  readonly #encoding: Encoding;
  #reader: MessageReader | undefined = undefined;
  #pump: StreamPump | undefined = undefined;
  #remoteEnded = false;
  /** What a streaming call has been charged. */
  #streamBytes = 0;
  /** The memory of the data that is being received, if that is only lent. */
  #lent: ArrayBufferLike | undefined = undefined;
  /** A message is being decompressed. The result waits in `#unpacked` until it is read. */
  #unpacking = false;
  #unpacked: Uint8Array | undefined = undefined;
  #compressed: CompressedOutput | undefined = undefined;
  #largeMessage: Place | undefined = undefined;
  #drained: (() => void)[] | undefined = undefined;

  constructor(connection: CallConnection, stream: ServerStream, headers: RequestHeaders, route: GrpcRoute) {
    super(connection.core, route.registered, connection.peer);
    this.#connection = connection;
    this.#stream = stream;
    this.#headers = headers;
    this.#encoding = route.encoding;
    if (route.timeoutMs !== undefined) this.setTimeoutMs(route.timeoutMs);
  }

  /** Starts the call. `endStream` is true if nothing follows the headers. */
  start(endStream: boolean): void {
    const isUnary = this.registered.definition.kind === 'unary';
    try {
      if (isUnary) this.#connection.memory.add(callBytes);
      else {
        this.#connection.memory.addStream(callBytes);
        this.#streamBytes = callBytes;
      }
    } catch (error) {
      this.fail(error);
      return;
    }
    this.#remoteEnded = endStream;
    if (isUnary) {
      if (endStream) this.fail(missingRequest());
      else this.watchDeadline();
      return;
    }
    const receiver = openStream(this);
    if (receiver === undefined) return;
    this.#pump = new StreamPump(this, receiver, this);
    if (endStream) this.#pump.run();
  }

  onData(stream: ServerStream, bytes: Uint8Array, endStream: boolean, isLent = false): void {
    this.#remoteEnded = endStream;
    if (this.ended) {
      if (!endStream) stream.consumed(bytes.length);
    } else if (endStream && this.#reader === undefined && this.#pump === undefined) this.#receiveWhole(bytes, isLent);
    else this.#receivePart(bytes, isLent);
  }

  onTrailers(): void {
    this.onData(this.#stream, new Uint8Array(0), true);
  }

  onReset(): void {
    this.cancel(clientIsGone);
    this.#release();
  }

  onWritable(): void {
    // A streamed message would overtake those that are being compressed. The last of them calls this again.
    if ((this.#compressed?.pendingBytes ?? 0) === 0) this.#release();
  }

  /** The usual case: the whole request is in one frame, which also ends the stream. */
  #receiveWhole(bytes: Uint8Array, isLent: boolean): void {
    const length = bytes.length < prefixBytes ? -1 : readPrefixLength(bytes, 0);
    if (length === bytes.length - prefixBytes && bytes[0] === 0 && length <= this.core.receiveBytesMax) {
      const raw = viewOf(bytes, prefixBytes, length);
      runUnary(this, isLent ? copyWithRoom(raw) : raw);
    } else {
      this.#receivePart(bytes, isLent);
    }
  }

  /**
   * Handles part of a request or of a stream of requests. Credit for the connection's window is returned immediately.
   * If it were held until messages are complete, a connection's large messages could fill the window and block one
   * another.
   */
  #receivePart(bytes: Uint8Array, isLent: boolean): void {
    this.#reader ??= new MessageReader(new ReceiveBuffer(this.#connection.memory), this.core.receiveBytesMax);
    if (isLent) this.#lent = bytes.buffer;
    try {
      this.#reader.push(bytes);
      this.#stream.stored(bytes.length);
      if (this.#pump !== undefined) this.#pump.run();
      else if (this.#remoteEnded) this.#runRequest();
      else this.#makeRoom();
    } catch (error) {
      this.fail(error);
    }
    if (isLent) this.#reader.settle();
    this.#lent = undefined;
  }

  /** Runs a unary call once its request has arrived. */
  #runRequest(): void {
    const raw = this.next();
    if (raw !== undefined) runUnary(this, raw);
    else if (this.#unpacking) this.watchDeadline();
    else throw missingRequest();
  }

  next(): Uint8Array | undefined {
    const unpacked = this.#unpacked;
    if (unpacked !== undefined) {
      this.#unpacked = undefined;
      return unpacked;
    }
    if (this.#unpacking) return undefined;
    const message = this.#reader?.next();
    if (message === undefined) {
      if (this.#remoteEnded && (this.#reader?.pendingBytes ?? 0) > 0) {
        throw new RpcError(StatusCode.Internal, 'grpc: the stream ended inside a message');
      }
      this.#makeRoom();
      return undefined;
    }
    this.#leaveLargeMessages();
    if (this.registered.definition.kind === 'unary' && this.#reader?.pendingBytes !== 0) throw missingRequest();
    const own = message.bytes.buffer === this.#lent ? copyWithRoom(message.bytes) : message.bytes;
    if (!message.compressed) return own;
    const bytes = decompress(own, this.#encoding, this.core.receiveBytesMax);
    if (bytes instanceof Uint8Array) return bytes;
    this.#unpack(bytes);
    return undefined;
  }

  /** Continues with the message once it is decompressed. Until then `next` returns nothing. */
  #unpack(message: Promise<Uint8Array>): void {
    this.#unpacking = true;
    message.then(
      (bytes) => {
        this.#unpacking = false;
        if (this.ended) return;
        if (this.#pump === undefined) {
          runUnary(this, bytes);
          return;
        }
        this.#unpacked = bytes;
        this.#pump.run();
      },
      (error) => this.fail(error),
    );
  }

  get finished(): boolean {
    return this.#remoteEnded && !this.#unpacking;
  }

  /**
   * Lets the client send more. It may always send up to one initial window beyond what has been read. The rest of a
   * message larger than that has to wait for its turn.
   */
  #makeRoom(): void {
    const reader = this.#reader;
    if (reader === undefined || this.#remoteEnded) return;
    const stream = this.#stream;
    const length = reader.nextLength() ?? 0;
    const missing = length - reader.pendingBytes - stream.receiveWindow;
    if (length > streamWindowBytes) {
      if (missing <= 0 || this.#largeMessage !== undefined) return;
      // The client may have sent more by the time the message's turn comes.
      this.#largeMessage = this.#connection.largeMessages.request(this.peer.account, length, () => {
        stream.allow(length - reader.pendingBytes - stream.receiveWindow);
      });
      return;
    }
    const room = streamWindowBytes - reader.pendingBytes - stream.receiveWindow;
    if (room >= streamWindowBytes / 2) stream.allow(room);
  }

  #leaveLargeMessages(): void {
    this.#largeMessage?.leave();
    this.#largeMessage = undefined;
  }

  override header(name: string): string | undefined {
    return this.#headers.get(name);
  }

  protected override headerFields(): Iterable<HeaderField> {
    return this.#headers.fields;
  }

  protected override finishWith(message: EncodedMessage): void {
    if (this.#encoding !== 'identity') {
      super.finishWith(message);
      return;
    }
    this.handlerDone();
    this.#stream.answer(
      openingHeaders(this.#encoding, this.initialMetadata),
      framedParts(message),
      closingTrailers(undefined, this.trailingMetadata),
    );
  }

  whenTaken(onTaken: () => void): boolean {
    if (this.#encoding !== 'identity') return false;
    this.#stream.whenTaken(onTaken);
    return true;
  }

  protected override deliver(message: EncodedMessage): boolean {
    if (this.#encoding === 'identity') return this.#send(framedParts(message));
    // Like grpc-go, compress the response if the client compressed its request.
    this.#compressed ??= new CompressedOutput(
      (framed) => {
        if (this.#send(framed)) this.onWritable();
      },
      (error) => this.abort(error),
    );
    this.#compressed.write(message);
    return this.#writable;
  }

  /**
   * Never compressed, because the prefix states the length. gRPC lets the sender decide this for each message.
   *
   * A message that cannot be completed ends the connection, so that clients see `Unavailable` and retry. Go's client
   * reports a status or a reset inside a message as `Internal`.
   */
  protected override async deliverStreamed(message: StreamedMessage): Promise<void> {
    const connection = this.#connection;
    let prefix = [prefixOf(message.length)];
    try {
      for (let chunk = await message.read(); chunk && !this.ended; chunk = await message.read(this.queuedBytes)) {
        const hasRoom = this.#send([...prefix, ...chunk]);
        prefix = [];
        if (hasRoom) continue;
        const stall = connection.clock.setTimer(limits.stalledStream.max, () =>
          connection.disconnect('it stopped reading a large response'),
        );
        await this.drained();
        stall.cancel();
      }
    } catch (error) {
      if (prefix.length === 0 && !this.ended) connection.disconnect('a large response was cut off');
      throw error;
    }
  }

  #send(framed: readonly Uint8Array[]): boolean {
    const stream = this.#stream;
    if (!stream.responded) stream.respond(openingHeaders(this.#encoding, this.initialMetadata), false);
    return stream.sendData(framed, false);
  }

  protected override finish(status: RpcError | undefined): void {
    // The work for a cancelled call counts until it ends. Otherwise, a client could start more and more of it.
    if (!this.isHandling) this.handlerDone();
    this.#leaveLargeMessages();
    this.#reader?.clear();
    if (this.#compressed === undefined) this.#end(status);
    else this.#compressed.whenSent(() => this.#end(status));
    this.#release();
  }

  protected override reset(): void {
    this.#stream.reset(ErrorCode.InternalError);
  }

  protected override handlerDone(): void {
    if (this.registered.definition.kind === 'unary') this.#connection.memory.add(-callBytes);
    else this.#connection.memory.addStream(-this.#streamBytes);
  }

  #end(status: RpcError | undefined): void {
    const stream = this.#stream;
    if (stream.responded) stream.sendTrailers(closingTrailers(status, this.trailingMetadata));
    else stream.respond(trailersOnly(status, this.initialMetadata, this.trailingMetadata), true);
    // Anything else the client sends is useless, so reset the stream. But a reset would drop a queued answer; in that
    // case we wait for the client to end the stream.
    if (!this.#remoteEnded && stream.queuedBytes === 0) stream.reset(ErrorCode.NoError);
  }

  override get queuedBytes(): number {
    return this.#stream.queuedBytes + (this.#compressed?.pendingBytes ?? 0);
  }

  get #writable(): boolean {
    return this.#stream.writable && (this.#compressed?.pendingBytes ?? 0) === 0;
  }

  override drained(): Promise<void> {
    if (this.ended || this.#writable) return Promise.resolve();
    return new Promise((resolve) => {
      if (this.#drained === undefined) this.#drained = [resolve];
      else this.#drained.push(resolve);
    });
  }

  #release(): void {
    const waiting = this.#drained;
    if (waiting === undefined) return;
    this.#drained = undefined;
    for (const resolve of waiting) resolve();
  }
}

function missingRequest(): RpcError {
  return new RpcError(StatusCode.Internal, 'grpc: a call of this kind takes exactly one message');
}
