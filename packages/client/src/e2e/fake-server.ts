import { once } from 'node:events';
import { createServer, type Http2Server, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import type { MethodDescriptor } from '@quorate/protocol';

/** A request received by a fake server. */
export interface FakeCall<Request> {
  readonly request: Request;
  /** Number of earlier calls to this RPC. */
  readonly before: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
}

/** How a fake server reacts to a request: it answers, rejects it with a gRPC status, or drops the connection. */
export type FakeResponse<Response> =
  | { readonly messages: readonly Response[] }
  | { readonly messages?: readonly Response[]; readonly status: number; readonly text: string }
  | 'drop';

type Handler = (
  bytes: Buffer,
  headers: FakeCall<unknown>['headers'],
) => { readonly messages: Uint8Array[]; readonly status: number; readonly text: string } | 'drop';

/** A gRPC server whose responses are set by the test, for behaviour that real servers show rarely or not yet. */
export class FakeServer implements AsyncDisposable {
  readonly #server: Http2Server = createServer();
  readonly #handlers = new Map<string, Handler>();
  /** Number of calls by path. */
  readonly calls = new Map<string, number>();

  private constructor() {
    this.#server.on('stream', (stream: ServerHttp2Stream, headers) => this.#serve(stream, headers));
    this.#server.on('sessionError', () => undefined);
  }

  /** Listens on a free loopback port, or on the given path of a Unix socket. */
  static async start(path?: string): Promise<FakeServer> {
    const fake = new FakeServer();
    if (path === undefined) fake.#server.listen(0, '127.0.0.1');
    else fake.#server.listen(path);
    await once(fake.#server, 'listening');
    return fake;
  }

  get endpoint(): string {
    const address = this.#server.address() as AddressInfo | string;
    return typeof address === 'string' ? `unix://${address}` : `http://127.0.0.1:${address.port}`;
  }

  /** Sets the handler for an RPC. */
  on<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    respond: (call: FakeCall<Request>) => FakeResponse<Response>,
  ): this {
    this.#handlers.set(method.path, (bytes, headers) => {
      const before = this.calls.get(method.path) ?? 0;
      this.calls.set(method.path, before + 1);
      const given = respond({ request: method.request.decode(bytes), before, headers });
      if (given === 'drop') return given;
      const messages = (given.messages ?? []).map((message) => method.response.encode(message));
      return 'status' in given
        ? { messages, status: given.status, text: given.text }
        : { messages, status: 0, text: '' };
    });
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.close();
  }

  #serve(stream: ServerHttp2Stream, headers: FakeCall<unknown>['headers']): void {
    let received = Buffer.alloc(0);
    let isAnswered = false;
    stream.on('error', () => undefined);
    stream.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      // The first message is the request. The stream of a watch has no end.
      if (isAnswered || received.length < 5 || received.length < 5 + received.readUInt32BE(1)) return;
      isAnswered = true;
      const handler = this.#handlers.get(String(headers[':path']));
      const response = handler?.(received.subarray(5), headers) ?? {
        messages: [],
        status: 12,
        text: 'no such rpc',
      };
      if (response === 'drop') {
        stream.session?.destroy();
        return;
      }
      stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
      stream.on('wantTrailers', () =>
        stream.sendTrailers({ 'grpc-status': String(response.status), 'grpc-message': response.text }),
      );
      for (const message of response.messages) stream.write(framed(message));
      stream.end();
    });
  }
}

/** Adds the gRPC message header of five bytes: the compression flag (off) and the length. */
function framed(message: Uint8Array): Buffer {
  const frame = Buffer.alloc(5 + message.length);
  frame.writeUInt32BE(message.length, 1);
  frame.set(message, 5);
  return frame;
}
