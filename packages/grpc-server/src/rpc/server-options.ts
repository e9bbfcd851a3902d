import type { Http2Clock } from '@quorate/http2';
import type { Sharing } from '@quorate/scheduler';
import type { EncodedMessage } from '../message/framing.ts';
import type { RpcError } from '../status/rpc-error.ts';
import type { Call, Peer } from './call.ts';
import type { AnyMethod } from './method.ts';

/**
 * Checks every call, unary or streaming, before its handler runs. Throws an `RpcError` to refuse it. Gates cost no
 * allocation and no promise, so use them for anything that can be decided synchronously. A gate may hold back a unary
 * call by returning a promise, which refuses the call if it rejects. `raw` is the encoded request of a unary call.
 */
export type CallGate = (call: Call, raw?: Uint8Array) => void;

/** Options of a `GrpcServer`. Defaults match etcd's. */
export interface GrpcServerOptions {
  readonly methods: readonly AnyMethod[];
  /** Checks that may refuse a call before its handler runs. Called in order. */
  readonly gates?: readonly CallGate[];
  /** Converts an error thrown by a handler to the one sent to the client. Default `toRpcError`. */
  readonly mapError?: (error: unknown) => RpcError;
  /**
   * Largest request message in bytes. A larger one ends its call with ResourceExhausted. Default 2 MiB (1.5 MiB plus
   * 512 KiB).
   */
  readonly receiveBytesMax?: number;
  /** Streams that one connection may have open at once. 20,000 is the default and the maximum; 0 means the same. */
  readonly concurrentStreamsMax?: number;
  readonly keepalive?: KeepaliveOptions;
  /** Paths of streaming methods whose calls soon end by themselves. A server that stops lets them finish. */
  readonly shortStreams?: readonly string[];
  /** How clients share time and memory. Pass the same one to everything that serves them. Default: one of its own. */
  readonly sharing?: Sharing;
  /** For deadlines, keepalive and connections. Default: the system's. */
  readonly clock?: Http2Clock | undefined;
  /**
   * Reports unary calls that took longer than `limitMs` milliseconds, when they end. Enabling this makes every call
   * read the clock.
   */
  readonly slowCalls?: { readonly limitMs: number; readonly report: (call: SlowCall) => void };
  /** Told about the traffic of every call, for statistics. */
  readonly observer?: CallObserver | undefined;
  /** Records a histogram of call durations for each method. */
  readonly timesCalls?: boolean;
  /**
   * Called with the reason when the server ends a connection because of its client's behaviour, such as pinging too
   * often or not reading. A hostile client can trigger this any number of times.
   */
  readonly onDisconnect?: (peer: Peer, reason: string) => void;
  /**
   * Called with an error that occurs outside the handler, while a response is sent or a call is counted or ended. The
   * server goes on.
   */
  readonly onError?: (error: unknown, call: Call) => void;
}

/**
 * Called once when a unary call ends, and for every message of a stream. `request` is the decoded request, if the
 * method takes exactly one.
 */
export interface CallObserver {
  count(call: Call, request: unknown, requests: number, receivedBytes: number, sentBytes: number): void;
}

/** Keepalive pings in both directions (gRPC proposals A8 and A9). */
export interface KeepaliveOptions {
  /** A connection that has received nothing for this many milliseconds is pinged; 0 for never. Default 2 h. */
  readonly intervalMs?: number;
  /** A connection whose ping is unanswered after this many milliseconds is closed; 0 for no pings. Default 20,000. */
  readonly timeoutMs?: number;
  /**
   * Minimum time between a client's pings, in milliseconds. Clients that ping more often are disconnected. Without open
   * streams the minimum is 2 h. Default 5,000.
   */
  readonly clientIntervalMsMin?: number;
}

/** A unary call that exceeded the time limit. */
export interface SlowCall {
  /** The call itself, for its headers and its peer. */
  readonly call?: Call;
  readonly path: string;
  readonly durationMs: number;
  readonly peerAddress: string;
  /** The decoded request; `undefined` if it was malformed, or refused before decoding. */
  readonly request: unknown;
  readonly requestBytes: number;
  /** `undefined` if the call failed. */
  readonly response: EncodedMessage | undefined;
  readonly responseBytes: number;
}
