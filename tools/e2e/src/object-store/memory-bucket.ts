import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

/**
 * As much of S3 as it takes to store a backup and read it again, for tests that must run on any machine. The protocol
 * itself is tested against `SeaweedServer`.
 */
export class MemoryBucket implements Disposable {
  /** By their keys, without the name of the bucket. */
  readonly objects = new Map<string, Buffer>();
  readonly #server = createServer((request, response) => {
    this.#respond(request, response).catch(() => response.destroy());
  });

  static async start(): Promise<MemoryBucket> {
    const bucket = new MemoryBucket();
    await once(bucket.#server.listen(0, '127.0.0.1'), 'listening');
    return bucket;
  }

  /** The backup target. */
  get url(): string {
    return `s3://bucket/backups?endpoint=http://localhost:${(this.#server.address() as AddressInfo).port}`;
  }

  [Symbol.dispose](): void {
    this.#server.close().closeAllConnections();
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost');
    const key = decodeURIComponent(pathname.slice('/bucket/'.length));
    const body = await buffer(request);
    if (searchParams.has('list-type')) {
      const listed = [...this.objects.keys()]
        .filter((name) => name.startsWith(searchParams.get('prefix') ?? ''))
        .sort();
      const entry = (name: string) => `<Key>${name}</Key><Size>${this.objects.get(name)?.length}</Size>`;
      const contents = listed.map((name) => `<Contents>${entry(name)}</Contents>`).join('');
      return response.end(`<ListBucketResult>${contents}</ListBucketResult>`);
    }
    if (searchParams.has('delete')) {
      for (const [, name = ''] of String(body).matchAll(/<Key>(.*?)<\/Key>/g)) this.objects.delete(name);
      return response.end('<DeleteResult/>');
    }
    if (request.method === 'PUT') this.objects.set(key, body);
    if (!this.objects.has(key)) return response.writeHead(404).end('<Error><Code>NoSuchKey</Code></Error>');
    return response.end(request.method === 'GET' ? this.objects.get(key) : undefined);
  }
}
