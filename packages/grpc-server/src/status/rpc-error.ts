import { DecodeError, recursionLimit } from '@quorate/protocol';
import type { Metadata } from '../metadata/metadata.ts';
import { StatusCode, statusCodeNames } from './status-code.ts';

/** Identifies errors from another copy of this package in the same process, where `instanceof` would fail. */
const brand = Symbol.for('@quorate/grpc-server/RpcError');

/**
 * The failure of one call as its client sees it: a status code and a text. `message` is exactly the text sent in
 * `grpc-message`, because etcd's clients compare it.
 */
export class RpcError extends Error {
  override readonly name = 'RpcError';
  readonly code: StatusCode;
  /** Trailing metadata sent with the status. */
  readonly trailers: Metadata | undefined;
  readonly [brand] = true;

  constructor(code: StatusCode, message: string, options?: ErrorOptions & { readonly trailers?: Metadata }) {
    super(message, options);
    this.code = code;
    this.trailers = options?.trailers;
  }

  /** Formats the error as Go programs print it. etcd sends this text as a watch's cancel reason. */
  describe(): string {
    return `rpc error: code = ${statusCodeNames[this.code]} desc = ${this.message}`;
  }
}

/** True for an `RpcError` from any copy of this package. */
export function isRpcError(error: unknown): error is RpcError {
  return typeof error === 'object' && error !== null && brand in error;
}

/** Each level of transactions is two messages. */
export const tooDeepText: string = `the request is nested too deeply: transactions may have ${recursionLimit / 2} levels`;

/** Whether a decoder has refused a message that may be well formed, for its depth. */
export function isTooDeep(error: unknown): boolean {
  return error instanceof DecodeError && error.code === 'TOO_DEEP';
}

/**
 * Converts any thrown value to the error sent to the client. An `RpcError` stays as it is, and a request that is nested
 * too deeply is InvalidArgument. Every other error becomes Unknown and keeps its text.
 */
export function toRpcError(error: unknown): RpcError {
  if (isRpcError(error)) return error;
  if (isTooDeep(error)) return new RpcError(StatusCode.InvalidArgument, tooDeepText, { cause: error });
  const message = error instanceof Error ? error.message : String(error);
  return new RpcError(StatusCode.Unknown, message, { cause: error });
}
