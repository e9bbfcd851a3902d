import type { Metadata } from '@grpc/grpc-js';
import type { MethodDescriptor } from '@quorate/protocol';
import { errorFromStatus } from '../errors/from-status.ts';
import { abortedError, closedError, invalidArgument } from '../errors/local-errors.ts';
import type { Endpoint } from './endpoint.ts';

/** One attempt at a unary call. */
export interface UnaryAttempt<Request, Response> {
  readonly method: MethodDescriptor<Request, Response>;
  readonly request: Request;
  readonly metadata: Metadata;
  /** Milliseconds since the epoch, or `Infinity`. */
  readonly deadlineMs: number;
  readonly signal: AbortSignal | undefined;
  /** Whether the request only reads. */
  readonly readOnly: boolean;
  /** Functions that end the calls in progress, for closing the client. */
  readonly active: Set<() => void>;
}

const grpcOk = 0;
const grpcCancelled = 1;
const grpcInternal = 13;

/** grpc-js wants a callback for when the message is written. A unary call waits for its status anyway. */
const sendContext = {};

/** A Buffer view of the bytes, without copying. grpc-js copies them into its frame. */
function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/**
 * Encodes a request.
 *
 * @throws {EtcdError} `invalid-argument` if an option has the wrong type, e.g. a string as the limit
 */
export function encodeRequest<Request>(method: MethodDescriptor<Request, unknown>, request: Request): Buffer {
  try {
    return asBuffer(method.request.encode(request));
  } catch (error) {
    throw invalidArgument(`${method.path}: ${error instanceof Error ? error.message : String(error)}`);
  }
}

/**
 * Sends a request to an endpoint and resolves with the response. It uses the channel directly, because the interceptors
 * and streams of grpc-js's client class cost more than the call itself.
 *
 * @throws {EtcdError} for every status other than OK
 */
export function unaryCall<Request, Response>(
  endpoint: Endpoint,
  attempt: UnaryAttempt<Request, Response>,
): Promise<Response> {
  return new Promise((resolve, reject) => {
    const { method, signal, readOnly, active } = attempt;
    // Encode first: if this throws, no call may be left open.
    const request = encodeRequest(method, attempt.request);
    const context = {
      method: method.path,
      endpoint: endpoint.address.name,
      readOnly,
      requestBytes: request.length,
    };
    const call = endpoint.channel.createCall(method.path, attempt.deadlineMs, null, null, null);
    let response: Response | undefined;
    let failure: unknown;
    const finish = () => {
      active.delete(onClose);
      signal?.removeEventListener('abort', onAbort);
    };
    const onAbort = () => {
      finish();
      if (signal !== undefined) reject(abortedError(method.path, signal, !readOnly));
      call.cancelWithStatus(grpcCancelled, 'aborted');
    };
    const onClose = () => {
      finish();
      reject(closedError(`${method.path}: the client`, !readOnly));
      call.cancelWithStatus(grpcCancelled, 'closed');
    };
    active.add(onClose);
    signal?.addEventListener('abort', onAbort);
    call.start(attempt.metadata, {
      onReceiveMetadata() {},
      onReceiveMessage(message: Uint8Array) {
        try {
          response = method.response.decode(message);
        } catch (error) {
          failure = error;
        }
      },
      onReceiveStatus(status) {
        finish();
        if (status.code !== grpcOk) reject(errorFromStatus(status, context));
        else if (response !== undefined) resolve(response);
        else {
          const details = failure instanceof Error ? failure.message : 'sent no response';
          reject(errorFromStatus({ code: grpcInternal, details }, context));
        }
      },
    });
    call.startRead();
    call.sendMessageWithContext(sendContext, request);
    call.halfClose();
  });
}
