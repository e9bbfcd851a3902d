import { type ClientHttp2Stream, connect } from 'node:http2';
import type { MethodDescriptor } from '@quorate/protocol';
import { CallError, frameMessage } from '../servers/etcd-call.ts';

/** A client's connection to one member. Its calls have no deadline. */
export class Connection implements Disposable {
  readonly #session;

  constructor(endpoint: string) {
    const windowBytes = 16 * 1024 * 1024;
    this.#session = connect(endpoint, { maxSessionMemory: 1024, settings: { initialWindowSize: windowBytes } });
    // Its streams fail with the same error.
    this.#session.on('error', () => {}).once('connect', () => this.#session.setLocalWindowSize(windowBytes));
  }

  async call<Request, Response>(method: MethodDescriptor<Request, Response>, request: Partial<Request>) {
    for await (const message of this.stream(method, request, true)) return method.response.decode(message);
    throw new CallError(`${method.path}: no response`);
  }

  /** Sends one request, and yields the encoded responses. Ending the iteration cancels the call. */
  async *stream<Request>(method: MethodDescriptor<Request, unknown>, request: Partial<Request>, isLast = false) {
    const headers = { ':method': 'POST', ':path': method.path, 'content-type': 'application/grpc', te: 'trailers' };
    const stream: ClientHttp2Stream = this.#session.request(headers);
    let failure: string | undefined;
    const read = (fields: Record<string, unknown>) => {
      if ((fields['grpc-status'] ?? '0') !== '0')
        failure = `status ${fields['grpc-status']}, ${fields['grpc-message']}`;
    };
    stream.on('response', read).on('trailers', read);
    stream[isLast ? 'end' : 'write'](frameMessage(method.request.encode(method.request.create(request))));
    let parts: Buffer[] = [];
    let [bytes, wantedBytes] = [0, 5];
    for await (const part of stream) {
      parts.push(part);
      bytes += part.length;
      while (bytes >= wantedBytes) {
        const joined = parts.length === 1 ? (parts[0] as Buffer) : Buffer.concat(parts);
        wantedBytes = 5 + joined.readUInt32BE(1);
        parts = [joined];
        if (bytes < wantedBytes) break;
        yield joined.subarray(5, wantedBytes);
        [parts, bytes, wantedBytes] = [[joined.subarray(wantedBytes)], bytes - wantedBytes, 5];
      }
    }
    if (failure !== undefined) throw new CallError(`${method.path}: ${failure}`);
  }

  [Symbol.dispose](): void {
    this.#session.destroy();
  }
}
