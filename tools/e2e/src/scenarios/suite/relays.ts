import { once } from 'node:events';
import { createServer as createHttpServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { pipeline } from 'node:stream';
import { OneWay } from '../../network/one-way.ts';
import { ownAddress } from './world.ts';

async function urlOf(server: Server): Promise<string> {
  await once(server.listen({ host: ownAddress, port: 0 }), 'listening');
  return `http://${ownAddress}:${(server.address() as AddressInfo).port}`;
}

/**
 * Resolves with a URL that leads to `url` at this rate, for each connection and direction. It accepts whatever is sent
 * at once, as a tunnel or a sidecar does, so senders see no progress.
 */
export function slowUrl(url: string, kilobitsPerSecond: number): Promise<string> {
  const { hostname: host, port } = new URL(url);
  const rule = { bytesPerSecond: 125 * kilobitsPerSecond, bufferBytes: Number.POSITIVE_INFINITY };
  return urlOf(
    createServer({ noDelay: true }, (socket) => {
      const onward = connect({ host, port: Number(port), noDelay: true });
      new OneWay(socket, onward, rule, Math.random);
      new OneWay(onward, socket, rule, Math.random);
    }),
  );
}

/** An HTTP proxy in front of a peer URL, as in a service mesh. */
export class HttpProxy {
  url = '';
  /** Requests that it has responded to by itself since the last `respond`. */
  refusals = 0;
  /** It gives 403 for this path. */
  forbidden: string | undefined;
  readonly #responses = new Set<ServerResponse>();
  #status: number | undefined;

  static async start(target: string): Promise<HttpProxy> {
    const proxy = new HttpProxy();
    proxy.url = await urlOf(createHttpServer((asked, response) => proxy.#serve(target, asked, response)));
    return proxy;
  }

  /** Cuts what is under way, and gives this status from now on. Without one, it forwards again. */
  respond(status?: number): void {
    this.#status = status;
    this.refusals = 0;
    for (const response of this.#responses) response.destroy();
  }

  #serve(target: string, asked: IncomingMessage, response: ServerResponse): void {
    const status = asked.url === this.forbidden ? 403 : this.#status;
    if (status !== undefined) {
      this.refusals++;
      response.writeHead(status).end(status === 404 ? '404 page not found\n' : '');
      return;
    }
    const onward = request(`${target}${asked.url}`, { method: asked.method, headers: asked.headers }, (reply) => {
      response.writeHead(reply.statusCode ?? 502, reply.headers).flushHeaders();
      pipeline(reply, response, () => {});
    });
    onward.on('error', () => (response.headersSent ? response.destroy() : response.writeHead(502).end()));
    asked.pipe(onward);
    this.#responses.add(response);
    response.on('close', () => {
      this.#responses.delete(response);
      onward.destroy();
    });
  }
}
