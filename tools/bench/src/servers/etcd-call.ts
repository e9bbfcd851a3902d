import { connect } from 'node:http2';
import type { MethodDescriptor } from '@quorate/protocol';

/** A server that takes longer than this to answer a single call is broken. */
const callTimeoutMs = 10_000;

/** A member's client URL, such as `http://127.0.0.1:29000`. */
export type ClientUrl = string;

/** A call failed, or its status was not 0. */
export class CallError extends Error {
  readonly code = 'BENCH_CALL';
}

/**
 * Makes one unary call on a new connection. It uses Node's HTTP/2 and not ours, so that the check cannot share the
 * server's bugs. Throws a `CallError` unless the response is one message with status 0.
 */
export async function callOnce<Request, Response>(
  endpoint: ClientUrl,
  method: MethodDescriptor<Request, Response>,
  request: Request,
): Promise<Response> {
  return method.response.decode(await callRaw(endpoint, method.path, frameMessage(method.request.encode(request))));
}

/** Adds the gRPC prefix to a message: no compression, and the length. */
export function frameMessage(message: Uint8Array): Buffer {
  const framed = Buffer.alloc(5 + message.length);
  framed.writeUInt32BE(message.length, 1);
  framed.set(message, 5);
  return framed;
}

/** Sends a framed request, and returns the response message without its prefix. */
export async function callRaw(endpoint: ClientUrl, path: string, framed: Uint8Array): Promise<Uint8Array> {
  const session = connect(endpoint, { rejectUnauthorized: false });
  const failed = Promise.withResolvers<never>();
  session.on('error', (error) => failed.reject(new CallError(`${endpoint}${path}: ${error.message}`)));
  try {
    return await Promise.race([exchange(session, path, framed), failed.promise]);
  } finally {
    session.destroy();
  }
}

function exchange(session: ReturnType<typeof connect>, path: string, framed: Uint8Array): Promise<Uint8Array> {
  const { promise, resolve, reject } = Promise.withResolvers<Uint8Array>();
  const stream = session.request({
    ':method': 'POST',
    ':path': path,
    'content-type': 'application/grpc',
    te: 'trailers',
  });
  const parts: Buffer[] = [];
  let status: unknown;
  let message: unknown;
  const read = (headers: Record<string, unknown>) => {
    status = headers['grpc-status'] ?? status;
    message = headers['grpc-message'] ?? message;
  };
  stream.on('response', read);
  stream.on('trailers', read);
  stream.on('data', (part: Buffer) => parts.push(part));
  stream.on('error', (error) => reject(new CallError(`${path}: ${error.message}`)));
  stream.setTimeout(callTimeoutMs, () => reject(new CallError(`${path}: no answer within ${callTimeoutMs} ms`)));
  stream.on('end', () => {
    const body = Buffer.concat(parts);
    if (status !== '0') reject(new CallError(`${path}: status ${status}, ${message}`));
    else if (body.length < 5 || body.readUInt32BE(1) !== body.length - 5) {
      reject(new CallError(`${path}: the answer is not one whole message`));
    } else resolve(body.subarray(5));
  });
  stream.end(framed);
  return promise;
}
