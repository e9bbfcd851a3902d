import {
  type ClientStream,
  ErrorCode,
  errorCodeName,
  type HeaderField,
  type Http2ClientConnection,
  type ResponseHandler,
  type ResponseHeaders,
} from '@quorate/http2';
import { etcdError } from '../etcd/etcd-errors.ts';
import { type EncodedMessage, frameMessage, messageBytes } from '../message/framing.ts';
import { MessageReader } from '../message/message-reader.ts';
import { ReceiveBuffer } from '../message/receive-buffer.ts';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import { decodeStatusMessage } from '../status/status-message.ts';

/** How far a stream's window opens for a large message, in bytes: as far as in gRPC for Go. */
const windowBytesMax = 16 * 1024 * 1024;

/** Receives a member's response to a call. */
export interface ReplyHandler {
  message(bytes: Uint8Array): void;
  /** Called when the call has ended, except after `cancel`. */
  end(error: RpcError | undefined): void;
}

/** A call ended without a response from the member. */
export class NoResponseError extends RpcError {
  /** Whether the member may have executed the request. */
  readonly mayHaveExecuted: boolean;

  constructor(message: string, mayHaveExecuted: boolean) {
    super(StatusCode.Unavailable, message);
    this.mayHaveExecuted = mayHaveExecuted;
  }
}

export interface MessageLimits {
  readonly sendBytesMax: number;
  readonly receiveBytesMax: number;
}

/** Returns the headers of a call. */
export function callHeaders(
  { host, target, secure }: { readonly host: string; readonly target: string; readonly secure: boolean },
  path: string,
  { headers, timeoutMs }: { readonly headers: readonly HeaderField[]; readonly timeoutMs?: number | undefined },
): readonly HeaderField[] {
  return [
    [':method', 'POST'],
    [':scheme', secure ? 'https' : 'http'],
    [':path', path],
    [':authority', host === '' ? 'localhost' : target],
    ['content-type', 'application/grpc'],
    ['te', 'trailers'],
    ...(timeoutMs === undefined ? [] : [['grpc-timeout', `${Math.min(Math.ceil(timeoutMs), 99_999_999)}m`] as const]),
    ...headers,
  ];
}

/** A call to a member. Messages are passed on without being decoded. */
export class UpstreamCall implements ResponseHandler {
  readonly #connection: Http2ClientConnection;
  readonly #stream: ClientStream;
  readonly #handler: ReplyHandler;
  readonly #limits: MessageLimits;
  readonly #messages: MessageReader;
  #drained: (() => void)[] = [];
  /** Received bytes that have not been returned to the flow-control window yet; negative if it got more. */
  #unreadBytes = 0;
  #isPaused = false;
  #isOver = false;
  /** How the call ended; kept while earlier messages are still waiting to be read. */
  #outcome: { readonly error: RpcError | undefined } | undefined;

  constructor(
    connection: Http2ClientConnection,
    headers: readonly HeaderField[],
    limits: MessageLimits,
    handler: ReplyHandler,
  ) {
    this.#connection = connection;
    this.#handler = handler;
    this.#limits = limits;
    this.#messages = new MessageReader(new ReceiveBuffer(), limits.receiveBytesMax);
    this.#stream = connection.request(headers, false, this);
  }

  /** What has arrived for all calls on its connection, in bytes. A response may be waiting behind those of others. */
  get connectionBytesReceived(): number {
    return this.#connection.stats.bytesReceived;
  }

  /**
   * Sends a message. Returns false if the caller should wait for `drained` before the next one. Throws the same error
   * as a member if the message is too long.
   */
  write(message: EncodedMessage, isLast = false): boolean {
    if (messageBytes(message) > this.#limits.sendBytesMax) throw etcdError('request-too-large');
    return this.#stream.sendData(frameMessage(message), isLast);
  }

  /** Resolves when the written messages have been sent, or the call has ended. */
  drained(): Promise<void> {
    if (this.#isOver || this.#stream.writable) return Promise.resolve();
    return new Promise((resolve) => this.#drained.push(resolve));
  }

  /** Closes the sending side of the call. */
  finish(): void {
    if (!this.#stream.localEnded) this.#stream.sendData(new Uint8Array(0), true);
  }

  /** Ends the call at once. */
  cancel(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#stream.reset(ErrorCode.Cancel);
    this.#release();
  }

  /** Stops delivering messages. Flow control then stops the member from sending. */
  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    this.#deliver();
  }

  onHeaders(_stream: ClientStream, headers: ResponseHeaders, endStream: boolean): void {
    if (headers.status < 200) return;
    if (headers.status !== 200)
      this.#end(new RpcError(StatusCode.Unavailable, `Received HTTP status code ${headers.status}`));
    else if (endStream) this.#end(statusOf(headers.fields));
  }

  onData(stream: ClientStream, bytes: Uint8Array, endStream: boolean): void {
    if (!endStream) stream.stored(bytes.length);
    this.#unreadBytes += bytes.length;
    this.#messages.push(bytes);
    this.#deliver();
    if (endStream) this.#end(new RpcError(StatusCode.Internal, 'the member ended the call without a status'));
  }

  onTrailers(_stream: ClientStream, trailers: readonly HeaderField[]): void {
    this.#end(statusOf(trailers));
  }

  onReset(_stream: ClientStream, code: ErrorCode): void {
    const isRefused = code === ErrorCode.RefusedStream;
    this.#end(new NoResponseError(`the connection to the member was lost: ${errorCodeName(code)}`, !isRefused));
  }

  onWritable(): void {
    this.#release();
  }

  #deliver(): void {
    try {
      while (!this.#isPaused && !this.#isOver) {
        const message = this.#messages.next();
        if (message === undefined) break;
        this.#handler.message(message.bytes);
      }
    } catch (error) {
      // The message exceeds the limit, so the start of the next one cannot be found.
      this.cancel();
      this.#handler.end(error instanceof RpcError ? error : new RpcError(StatusCode.Internal, String(error)));
    }
    if (this.#isPaused || this.#isOver) return;
    if (this.#outcome !== undefined) this.#finishWith(this.#outcome.error);
    else this.#openWindow();
  }

  /** A message is held whole anyway, so the rest of a large one need not take a round trip for each window. */
  #openWindow(): void {
    const missingBytes = (this.#messages.nextLength() ?? 0) - this.#messages.pendingBytes;
    const bytes = Math.max(0, this.#unreadBytes, Math.min(missingBytes, windowBytesMax) - this.#stream.receiveWindow);
    this.#stream.allow(bytes);
    this.#unreadBytes -= bytes;
  }

  #end(error: RpcError | undefined): void {
    if (this.#isOver || this.#outcome !== undefined) return;
    this.#outcome = { error };
    this.#release();
    if (!this.#isPaused) this.#finishWith(error);
  }

  #finishWith(error: RpcError | undefined): void {
    this.#isOver = true;
    this.#handler.end(error);
  }

  #release(): void {
    const drained = this.#drained;
    this.#drained = [];
    for (const resolve of drained) resolve();
  }
}

function statusOf(fields: readonly HeaderField[]): RpcError | undefined {
  const value = (name: string) => fields.find(([field]) => field === name)?.[1];
  const code = Number(value('grpc-status') ?? StatusCode.Unknown);
  if (code === StatusCode.OK) return undefined;
  return new RpcError(code as StatusCode, decodeStatusMessage(value('grpc-message') ?? ''));
}
