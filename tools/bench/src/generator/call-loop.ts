import type {
  ClientStream,
  HeaderField,
  Http2ClientConnection,
  ResponseHandler,
  ResponseHeaders,
} from '@quorate/http2';
import { callHeaders } from './open-connection.ts';
import { checkResponse, type MadeRequest, methodPaths, type RequestSource } from './request-maker.ts';

/** Checks the status of every response, but decodes only one in this many and compares it with what was written. */
const decodedEvery = 64;

/** Called for each response. Returns whether to send another request. */
export type OnResponse = (latencyMicros: number) => boolean;

/** Sends one request after the other on a connection, each once the previous one is answered. */
export class CallLoop implements ResponseHandler {
  readonly #connection: Http2ClientConnection;
  readonly #headers: Readonly<Record<MadeRequest['method'], HeaderField[]>>;
  readonly #requests: RequestSource;
  readonly #onResponse: OnResponse;
  readonly #ended = Promise.withResolvers<void>();
  #request: MadeRequest | undefined;
  #sentMs = 0;
  #response: Uint8Array = new Uint8Array();
  #count = 0;

  constructor(connection: Http2ClientConnection, endpoint: string, requests: RequestSource, onResponse: OnResponse) {
    this.#connection = connection;
    this.#headers = {
      put: callHeaders(endpoint, methodPaths.put),
      range: callHeaders(endpoint, methodPaths.range),
      txn: callHeaders(endpoint, methodPaths.txn),
    };
    this.#requests = requests;
    this.#onResponse = onResponse;
  }

  /** Runs until `onResponse` returns false. Rejects if a response is wrong. */
  run(): Promise<void> {
    this.#send();
    return this.#ended.promise;
  }

  onHeaders(_stream: ClientStream, headers: ResponseHeaders, endStream: boolean): void {
    if (headers.status !== 200) this.#fail(`HTTP status ${headers.status}`);
    else if (endStream) this.#fail(`gRPC status ${headers.get('grpc-status')}: ${headers.get('grpc-message')}`);
  }

  onData(stream: ClientStream, bytes: Uint8Array, endStream: boolean): void {
    this.#response = this.#response.length === 0 ? bytes : Buffer.concat([this.#response, bytes]);
    stream.consumed(bytes.length);
    if (endStream) this.#fail('an answer without trailers');
  }

  onTrailers(_stream: ClientStream, trailers: readonly HeaderField[]): void {
    const latencyMicros = (performance.now() - this.#sentMs) * 1000;
    if (this.#isRight(trailers) && this.#onResponse(latencyMicros)) this.#send();
    else this.#ended.resolve();
  }

  onReset(_stream: ClientStream, code: number): void {
    this.#fail(`the stream was reset with code ${code}`);
  }

  onWritable(): void {}

  #send(): void {
    const request = this.#requests.next();
    this.#request = request;
    this.#response = new Uint8Array();
    this.#sentMs = performance.now();
    this.#connection.request(this.#headers[request.method], false, this).sendData(request.framed, true);
  }

  #isRight(trailers: readonly HeaderField[]): boolean {
    const status = trailers.find(([name]) => name === 'grpc-status')?.[1];
    const response = this.#response;
    if (status !== '0') return this.#fail(`gRPC status ${status}: ${JSON.stringify(trailers)}`);
    const length = response.length < 5 ? -1 : new DataView(response.buffer, response.byteOffset).getUint32(1);
    if (response[0] !== 0 || length !== response.length - 5)
      return this.#fail('an answer that is not one whole message');
    if (this.#count++ % decodedEvery !== 0 || this.#request === undefined) return true;
    try {
      checkResponse(this.#request, response.subarray(5));
      return true;
    } catch (error) {
      return this.#fail((error as Error).message);
    }
  }

  #fail(problem: string): false {
    this.#ended.reject(new Error(`${this.#request?.method}: ${problem}`));
    return false;
  }
}
