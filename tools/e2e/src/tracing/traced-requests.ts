import { randomBytes } from 'node:crypto';
import { Client, credentials, Metadata } from '@grpc/grpc-js';
import {
  CompactionRequest,
  DeleteRangeRequest,
  LeaseGrantRequest,
  type MethodDescriptor,
  PutRequest,
  RangeRequest,
  services,
  TxnRequest,
} from '@quorate/protocol';

const kv = services['etcdserverpb.KV'];
const lease = services['etcdserverpb.Lease'];
const bytes = (text: string) => Buffer.from(text);

/** A client that requests tracing for every request, with a new trace each time. */
export class TracingClient implements Disposable {
  readonly #client: Client;

  constructor(endpoint: string) {
    this.#client = new Client(endpoint.replace('http://', ''), credentials.createInsecure());
  }

  /** Resolves with the trace's id once the request is answered. */
  call<Request, Response>(method: MethodDescriptor<Request, Response>, request: Request): Promise<string> {
    const traceId = randomBytes(16).toString('hex');
    const metadata = new Metadata();
    metadata.set('traceparent', `00-${traceId}-00f067aa0ba902b7-01`);
    return new Promise((resolve, reject) => {
      this.#client.makeUnaryRequest(
        method.path,
        (message: Request) => Buffer.from(method.request.encode(message)),
        (response) => method.response.decode(response),
        request,
        metadata,
        (error) => (error ? reject(error) : resolve(traceId)),
      );
    });
  }

  put(key: string, value = 'v'): Promise<string> {
    return this.call(kv.Put, PutRequest.create({ key: bytes(key), value: bytes(value) }));
  }

  /** Sends one request of each kind whose span has attributes. */
  async oneOfEach(): Promise<void> {
    await this.put('a');
    await this.call(kv.Range, RangeRequest.create({ key: bytes('a'), rangeEnd: bytes('b'), limit: 7, keysOnly: true }));
    const put = { case: 'requestPut', value: PutRequest.create({ key: bytes('t'), value: bytes('1') }) } as const;
    const range = { case: 'requestRange', value: RangeRequest.create({ key: bytes('r') }) } as const;
    await this.call(kv.Txn, TxnRequest.create({ success: [{ request: put }], failure: [{ request: range }] }));
    await this.call(kv.Txn, TxnRequest.create({ success: [{ request: range }] }));
    await this.call(kv.DeleteRange, DeleteRangeRequest.create({ key: bytes('a') }));
    await this.call(kv.Compact, CompactionRequest.create({ revision: 2, physical: true }));
    await this.call(lease.LeaseGrant, LeaseGrantRequest.create({ id: 77n, ttl: 60 }));
  }

  [Symbol.dispose](): void {
    this.#client.close();
  }
}
