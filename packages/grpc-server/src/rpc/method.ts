import type { EncodedMessage } from '../message/framing.ts';
import type { MethodKind, MethodName, StreamCall, UnaryCall } from './call.ts';

/** Decodes the bytes of a request into a message. Throws if they are malformed. */
export interface MessageDecoder<T> {
  decode(bytes: Uint8Array): T;
}

/** One encoded response, returned directly or as a promise. */
export type Reply = EncodedMessage | Promise<EncodedMessage>;

/**
 * Answers a unary call with the encoded response, returned directly or as a promise. Throws or rejects with an
 * `RpcError`; any other error becomes Unknown and keeps its text. A handler that returns nothing answers by calling
 * `call.respond` or `call.fail`, which saves busy methods a promise per call.
 *
 * `raw` holds the bytes that `request` was decoded from. Like every bytes field of `request`, it is a view into the
 * connection's receive buffer. It stays unchanged for as long as it is referenced, and keeps the whole chunk (up to 64
 * KiB) alive. Copy anything you keep for long.
 */
export type UnaryHandler<Request> = (
  request: Request,
  raw: Uint8Array,
  call: UnaryCall,
  // biome-ignore lint/suspicious/noConfusingVoidType: a handler without a return statement is what this stands for
) => EncodedMessage | Promise<EncodedMessage> | void;

/** Receives what the client of a streaming method sends. */
export interface StreamReceiver<Request> {
  /**
   * Handles one message. While a returned promise is pending, no further message is delivered, and once the stream's
   * window is full the client has to wait. Throwing ends the call with the error's status.
   */
  message(request: Request, raw: Uint8Array): void | Promise<void>;
  /** The client has sent everything. The call continues until `call.end` or `call.fail`. */
  halfClose(): void;
}

/** Starts a streaming call. Throwing ends it with the error's status. */
export type StreamOpener<Request> = (call: StreamCall) => StreamReceiver<Request>;

interface MethodBase<Request> {
  /** `/package.Service/Method`. */
  readonly path: string;
  readonly request: MessageDecoder<Request>;
}

export interface UnaryMethod<Request> extends MethodBase<Request> {
  readonly kind: 'unary';
  readonly handle: UnaryHandler<Request>;
}

export interface StreamingMethod<Request> extends MethodBase<Request> {
  readonly kind: Exclude<MethodKind, 'unary'>;
  readonly open: StreamOpener<Request>;
}

/** A method to register with a `GrpcServer`. */
export type Method<Request> = UnaryMethod<Request> | StreamingMethod<Request>;

/** Methods of one or more services, with their request types erased. */
// biome-ignore lint/suspicious/noExplicitAny: a handler is contravariant in its request, so only `any` holds them all
export type AnyMethod = Method<any>;

/** Splits `/package.Service/Method` into service and method. Returns `undefined` for a path of another form. */
export function splitPath(path: string): { service: string; method: string } | undefined {
  const slash = path.lastIndexOf('/');
  if (path.charCodeAt(0) !== 0x2f || slash <= 0) return undefined;
  return { service: path.slice(1, slash), method: path.slice(slash + 1) };
}

/** A method after its registration with a server. */
export interface RegisteredMethod {
  readonly name: MethodName;
  readonly definition: AnyMethod;
  /** Its index in the call metrics. */
  readonly slot: number;
}
