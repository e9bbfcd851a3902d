import { type ClientHttp2Session, connect } from 'node:http2';
import {
  type Event,
  type MethodDescriptor,
  services,
  WatchCreateRequest,
  WatchRequest,
  WatchResponse,
} from '@quorate/protocol';
import { MemberProcess } from '../../../../tools/e2e/src/process/member-process.ts';

/** etcd's response, or the error. */
export type EtcdAnswer<T> = { readonly value: T } | { readonly error: string };

/** A single member of etcd 3.5, for one test. */
export class RealEtcd {
  readonly #member: MemberProcess;
  #session: ClientHttp2Session;

  private constructor(member: MemberProcess) {
    this.#member = member;
    this.#session = connect(member.endpoint);
  }

  static async start(): Promise<RealEtcd> {
    return new RealEtcd(await MemberProcess.single({ kind: 'etcd', flags: ['--unsafe-no-fsync'] }));
  }

  /** Stops the process and starts it again with the same data. */
  async restart(): Promise<void> {
    this.#session.destroy();
    await this.#member.stop();
    this.#member.restart();
    await this.#member.ready();
    this.#session = connect(this.#member.endpoint);
  }

  /** Stops the process and deletes its data. */
  async stop(): Promise<void> {
    this.#session.destroy();
    await this.#member[Symbol.asyncDispose]();
  }

  /** Makes a unary call. */
  call<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Request,
  ): Promise<EtcdAnswer<Response>> {
    const body = method.request.encode(request);
    const message = Buffer.alloc(5 + body.length);
    message.writeUInt32BE(body.length, 1);
    message.set(body, 5);
    return new Promise((resolve, reject) => {
      const stream = this.#session.request({
        ':method': 'POST',
        ':path': method.path,
        'content-type': 'application/grpc',
        te: 'trailers',
      });
      const chunks: Buffer[] = [];
      let status = 0;
      let text = '';
      const look = (headers: Record<string, unknown>): void => {
        status = Number(headers['grpc-status'] ?? status);
        text = decodeURIComponent(String(headers['grpc-message'] ?? text));
      };
      stream.on('response', look);
      stream.on('trailers', look);
      stream.on('data', (chunk: Buffer) => chunks.push(chunk));
      stream.on('error', reject);
      stream.on('end', () => {
        const bytes = Buffer.concat(chunks);
        resolve(status === 0 ? { value: method.response.decode(bytes.subarray(5)) } : { error: text });
      });
      stream.end(message);
    });
  }

  /** Collects the events of a watch up to and including a revision. */
  watch(options: Partial<WatchCreateRequest>, untilRevision: number): Promise<Event[]> {
    const create = WatchCreateRequest.create(options);
    const body = WatchRequest.encode({ requestUnion: { case: 'createRequest', value: create } });
    const message = Buffer.alloc(5 + body.length);
    message.writeUInt32BE(body.length, 1);
    message.set(body, 5);
    const stream = this.#session.request({
      ':method': 'POST',
      ':path': services['etcdserverpb.Watch'].Watch.path,
      'content-type': 'application/grpc',
      te: 'trailers',
    });
    stream.write(message);
    return new Promise((resolve, reject) => {
      const events: Event[] = [];
      let waiting = Buffer.alloc(0);
      stream.on('error', reject);
      stream.on('data', (chunk: Buffer) => {
        waiting = Buffer.concat([waiting, chunk]);
        while (waiting.length >= 5 && waiting.length >= 5 + waiting.readUInt32BE(1)) {
          const end = 5 + waiting.readUInt32BE(1);
          events.push(...WatchResponse.decode(waiting.subarray(5, end)).events);
          waiting = waiting.subarray(end);
        }
        if ((events.at(-1)?.kv?.modRevision ?? 0) < untilRevision) return;
        stream.close();
        resolve(events);
      });
    });
  }
}
