import { once } from 'node:events';
import { connect, createServer, type IncomingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { TxnRequest } from '@quorate/protocol';

/** A gRPC status other than OK. */
export interface Status {
  readonly code: number;
  readonly message: string;
}

/**
 * Decides what becomes of a transaction that puts these keys. `send` passes it on, now or later. The client gets the
 * returned status, and without one the server's response.
 */
export type Intercept = (keys: readonly string[], send: () => Promise<void>) => Promise<Status | undefined>;

/** A gRPC proxy for unary calls that lets a test decide about each transaction. */
export async function startWriteProxy(target: string, intercept: Intercept) {
  const upstream = connect(target).on('error', () => {});
  const forward = async (headers: IncomingHttpHeaders, body: Buffer) => {
    const call = upstream.request(headers).end(body);
    let status: IncomingHttpHeaders = {};
    for (const event of ['response', 'trailers']) call.on(event, (received) => Object.assign(status, received));
    const message = await buffer(call);
    status = { 'grpc-status': status['grpc-status'], 'grpc-message': status['grpc-message'] ?? '' };
    return { message, status };
  };
  const serve = async (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
    const chunks: Buffer[] = [];
    await once(
      stream.on('data', (chunk: Buffer) => chunks.push(chunk)),
      'end',
    );
    const body = Buffer.concat(chunks);
    const { success = [] } = headers[':path']?.endsWith('/Txn') ? TxnRequest.decode(body.subarray(5)) : {};
    const keys = success.flatMap(({ request }) =>
      request?.case === 'requestPut' ? [`${Buffer.from(request.value.key)}`] : [],
    );
    let response: Awaited<ReturnType<typeof forward>> | undefined;
    const failure = await intercept(keys, async () => {
      response = await forward(headers, body);
    });
    const status = failure ? { 'grpc-status': `${failure.code}`, 'grpc-message': failure.message } : response?.status;
    stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers(status ?? {})).end(failure ? '' : (response?.message ?? ''));
  };
  const server = createServer().listen(0, '127.0.0.1');
  server.on('stream', (stream: ServerHttp2Stream, headers) => {
    stream.on('error', () => {});
    serve(stream, headers).catch(() => stream.destroy());
  });
  await once(server, 'listening');
  return {
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.dispose]() {
      server.close();
      upstream.close();
    },
  };
}

/** The same for the console: a `fetch` that sends its calls to the JSON gateway. */
export function interceptedFetch(target: string, intercept: Intercept, realFetch = fetch) {
  return async (path: string, init: RequestInit): Promise<Response | undefined> => {
    const { success } = JSON.parse(`${init.body}`) as { success: readonly { request_put?: { key: string } }[] };
    const keys = success.flatMap(({ request_put: put }) => (put ? [atob(put.key)] : []));
    let response: Response | undefined;
    const failure = await intercept(keys, async () => {
      response = await realFetch(new URL(path, `${target}/console/`), { ...init, signal: null });
    });
    return failure ? Response.json(failure, { status: 500 }) : response;
  };
}
