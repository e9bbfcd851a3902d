import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import http, { type IncomingMessage, type ServerResponse } from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';

const pageLength = 2;

export function refuse(response: ServerResponse, status: number, code: string): ServerResponse {
  return response.writeHead(status).end(`<Error><Code>${code}</Code><Message>${code}</Message></Error>`);
}

/** A service with S3's protocol on loopback, as far as backups use it. Like one with Object Lock, it requires MD5. */
export class MockService {
  /** The file with the authority of its certificate. */
  static readonly authority: string = join(import.meta.dirname, 'ca.pem');
  /** By `/bucket/key`. */
  readonly objects: Map<string, Buffer> = new Map();
  readonly requests: IncomingMessage[] = [];
  /** Takes over a request unless it returns undefined. */
  quirk: ((request: IncomingMessage, response: ServerResponse) => unknown) | undefined;
  /** What a page of a list says about the next one. */
  pageEnd = (next: string, isMore: boolean): string =>
    isMore ? `<IsTruncated>true</IsTruncated><NextContinuationToken>${next}</NextContinuationToken>` : '';
  readonly #server: http.Server;

  private constructor(server: http.Server) {
    this.#server = server.on('request', (request, response) => void this.#respond(request, response));
  }

  static async start({ tls = false }: { readonly tls?: boolean | https.ServerOptions } = {}): Promise<MockService> {
    const read = (name: string) => readFileSync(join(import.meta.dirname, name));
    const pair = tls === true ? { cert: read('one.pem'), key: read('one-key.pem') } : tls;
    const server = pair ? https.createServer(pair) : http.createServer();
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return new MockService(server);
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const { method, headers, url = '' } = request;
    const { pathname, searchParams } = new URL(url, 'http://x');
    const name = (headers.host?.startsWith('bucket.') ? '/bucket' : '') + decodeURIComponent(pathname);
    const body = await buffer(request);
    this.requests.push(request);
    if (this.quirk?.(request, response) !== undefined) return;
    const hasChecksum = headers['content-md5'] === createHash('md5').update(body).digest('base64');
    if ((method === 'PUT' || method === 'POST') && !hasChecksum) return refuse(response, 400, 'MissingContentMD5');
    if (searchParams.has('list-type')) return response.end(this.#page(searchParams));
    if (searchParams.has('delete')) {
      for (const [, key] of body.toString().matchAll(/<Key>(.*?)<\/Key>/g)) this.objects.delete(`/bucket/${key}`);
      return response.end('<DeleteResult/>');
    }
    if (method === 'PUT') this.objects.set(name, body);
    const object = this.objects.get(name);
    if (object === undefined) return refuse(response, 404, 'NoSuchKey');
    if (method === 'DELETE') this.objects.delete(name);
    return response.end(method === 'GET' ? object : '');
  }

  #page(query: URLSearchParams): string {
    const after = query.get('continuation-token') ?? query.get('start-after') ?? '';
    const rest = [...this.objects]
      .map(([name, { length }]) => ({ key: name.slice('/bucket/'.length), length }))
      .filter(({ key }) => key.startsWith(query.get('prefix') ?? '') && key > after)
      .sort((a, b) => (a.key < b.key ? -1 : 1));
    const page = rest.slice(0, pageLength);
    const contents = page.map(({ key, length }) => `<Contents><Key>${key}</Key><Size>${length}</Size></Contents>`);
    const end = this.pageEnd(page.at(-1)?.key ?? after, rest.length > pageLength);
    return `<ListBucketResult>${contents.join('')}${end}</ListBucketResult>`;
  }
}
