import { type ClientHttp2Session, connect } from 'node:http2';
import type { MethodDescriptor } from '@quorate/protocol';
import { MemberProcess } from '../../../../tools/e2e/src/process/member-process.ts';

/** etcd's response, or the error. */
export type EtcdResponse<T> = { readonly value: T } | { readonly error: string };

/** A single member of etcd 3.5, whose responses are recorded. */
export class RealEtcd {
  readonly #member: MemberProcess;
  readonly #session: ClientHttp2Session;

  private constructor(member: MemberProcess) {
    this.#member = member;
    this.#session = connect(member.endpoint);
  }

  static async start(): Promise<RealEtcd> {
    return new RealEtcd(await MemberProcess.single({ kind: 'etcd', flags: ['--unsafe-no-fsync'] }));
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
  ): Promise<EtcdResponse<Response>> {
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
}
