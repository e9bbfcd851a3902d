import type { Account } from '@quorate/scheduler';
import type { EncodedMessage, StreamedMessage } from '../message/framing.ts';
import type { Metadata } from '../metadata/metadata.ts';

/** The four kinds of gRPC method, spelt as in the `grpc_type` label of metrics. */
export type MethodKind = 'unary' | 'client_stream' | 'server_stream' | 'bidi_stream';

/** The path, service and name of a method, for gates, metrics and logs. */
export interface MethodName {
  readonly path: string;
  readonly service: string;
  readonly method: string;
  readonly kind: MethodKind;
}

/** The client that makes a call. */
export interface Peer {
  /** `host:port`, `[v6]:port`, or the path of a unix socket; empty when unknown. */
  readonly address: string;
  /** Common name of the client's verified certificate, if the listener verifies clients. */
  readonly commonName: string | undefined;
  /** True for a request through the JSON gateway. etcd then ignores the certificate's name. */
  readonly viaGateway: boolean;
  /** What the client's connection uses. Work for the client is charged to it. */
  readonly account?: Account;
  /** Asks the client to make its further calls on a new connection. Open calls go on. */
  goAway?(): void;
}

/** A call, as its handler sees it. */
export interface Call {
  readonly method: MethodName;
  readonly peer: Peer;
  /** The name of its user, for the log. Set by whoever identifies the caller. */
  user?: string | undefined;
  /** Request metadata, built on first access. */
  readonly metadata: Metadata;
  /** The first value of one request header, without building `metadata`. */
  header(name: string): string | undefined;
  /** Milliseconds until the client's deadline, never below 0; `undefined` if the client set none. */
  remainingMs(): number | undefined;
  /** True once the client has cancelled, its deadline has passed or its connection was lost. */
  readonly cancelled: boolean;
  /**
   * Aborts when `cancelled` becomes true. The reason is an `RpcError` (Canceled or DeadlineExceeded). Created on first
   * access.
   */
  readonly signal: AbortSignal;
  /** Sends response metadata before the first message. Has no effect once the headers have been sent. */
  sendHeaders(metadata: Metadata): void;
  /** Sets the metadata to send with the status. */
  setTrailers(metadata: Metadata): void;
  /**
   * Keeps back the response or failure of a unary call until the promise settles. Its deadline still applies. A stream
   * ends at once for its handler, and only its status waits, unless it is cancelled. An `onEnd` listener may ask for
   * that.
   */
  holdResponse?(until: Promise<void>): void;
}

/** Accepts the single answer to a request. */
export interface Responder {
  respond(message: EncodedMessage): void;
  /** Responds with a large message, and closes it. Without this method, the message has to be in memory. */
  stream?(message: StreamedMessage): void;
  fail(error: unknown): void;
}

/** A unary call, as its handler sees it. */
export interface UnaryCall extends Call, Responder {}

/** A streaming call, as its handler sees it. */
export interface StreamCall extends Call {
  /**
   * Sends one message. Returns false if the client reads more slowly than the handler writes. The message is still
   * queued, but the handler should await `drained` before the next one. Has no effect once the call is over.
   */
  write(message: EncodedMessage): boolean;
  /** Calls `onTaken` once the call refers to none of the messages written so far. False if it cannot know that. */
  whenTaken?(onTaken: () => void): boolean;
  /** Sends a large message as the client takes it. Call it when `drained`, and write nothing until it has settled. */
  writeStreamed(message: StreamedMessage): Promise<void>;
  /** Resolves when everything written has been passed to the transport, or the call is over. */
  drained(): Promise<void>;
  /** Bytes written but not yet passed to the transport. */
  readonly queuedBytes: number;
  /** Ends the call with status OK, after everything written has been sent. */
  end(): void;
  /** Ends the call with the status of an error. */
  fail(error: unknown): void;
  /** True once the call has ended for any reason. */
  readonly ended: boolean;
  /**
   * Calls `listener` once when the call ends for any reason, or immediately if it already has. Use it to release what a
   * handler holds for the call. `error` is the status of a call that is just failing.
   */
  onEnd(listener: (error?: unknown) => void): void;
}
