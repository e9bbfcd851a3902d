import type { MethodDescriptor } from '@quorate/protocol';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import type { Call, StreamCall } from './call.ts';
import type { StreamingMethod, StreamOpener, UnaryHandler, UnaryMethod } from './method.ts';

/** Defines a unary method whose handler returns encoded bytes. */
export function unaryEncoded<Request, Response>(
  descriptor: MethodDescriptor<Request, Response>,
  handle: UnaryHandler<Request>,
): UnaryMethod<Request> {
  return { kind: 'unary', path: descriptor.path, request: descriptor.request, handle };
}

/** Defines a unary method whose handler returns a message. */
export function unary<Request, Response>(
  descriptor: MethodDescriptor<Request, Response>,
  handle: (request: Request, raw: Uint8Array, call: Call) => Response | Promise<Response>,
): UnaryMethod<Request> {
  const { response } = descriptor;
  return unaryEncoded(descriptor, async (request, raw, call) => response.encode(await handle(request, raw, call)));
}

/** Defines a method with a stream in at least one direction. */
export function streaming<Request, Response>(
  descriptor: MethodDescriptor<Request, Response>,
  open: StreamOpener<Request>,
): StreamingMethod<Request> {
  const { path, request, clientStreaming, serverStreaming } = descriptor;
  const kind = clientStreaming ? (serverStreaming ? 'bidi_stream' : 'client_stream') : 'server_stream';
  return { kind, path, request, open };
}

/**
 * Opens a call whose client sends one message and receives a stream. Runs `handle` with the request, then ends the
 * call: with OK when `handle` returns, or with the error's status when it throws.
 */
export function respondToOneRequest<Request>(
  handle: (request: Request, raw: Uint8Array, call: StreamCall) => Promise<void>,
): StreamOpener<Request> {
  return (call) => {
    let started = false;
    return {
      message(request, raw) {
        if (started) throw new RpcError(StatusCode.Internal, 'grpc: more than one request for a call that takes one');
        started = true;
        handle(request, raw, call).then(
          () => call.end(),
          (error) => call.fail(error),
        );
      },
      halfClose() {
        if (!started) throw new RpcError(StatusCode.Internal, 'grpc: the client ended the call without a request');
      },
    };
  };
}
