import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

/** What an object store does to its clients from time to time. */
export const storeFaults = {
  /** accepts requests and never answers */
  silent: 'silent',
  /** asks clients to slow down */
  throttled: 'throttled',
  /** rejects the credentials */
  expired: 'expired',
  /** closes the connection in the middle of an upload */
  interrupted: 'interrupted',
} as const;
export type StoreFault = keyof typeof storeFaults;

const responses: Partial<Record<StoreFault, readonly [status: number, code: string]>> = {
  throttled: [503, 'SlowDown'],
  expired: [403, 'ExpiredToken'],
};

/** Stands between an object store and its clients, and causes faults. */
export class FaultyStore implements AsyncDisposable {
  fault: StoreFault | undefined;
  /** Requests that a fault has hit. */
  hits = 0;
  readonly #server: Server;
  readonly #storePort: number;

  private constructor(storePort: number) {
    this.#storePort = storePort;
    this.#server = createServer((incoming, outgoing) => this.#respond(incoming, outgoing));
  }

  static async start(storePort: number): Promise<FaultyStore> {
    const store = new FaultyStore(storePort);
    await new Promise<void>((resolve) => store.#server.listen(0, '127.0.0.1', resolve));
    return store;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  #respond(incoming: IncomingMessage, outgoing: ServerResponse): void {
    const { fault } = this;
    if (fault !== undefined) this.hits++;
    if (fault === 'silent') return;
    const [status, code] = (fault && responses[fault]) ?? [];
    if (status !== undefined) {
      incoming.resume();
      outgoing.writeHead(status, { 'content-type': 'application/xml' });
      outgoing.end(`<Error><Code>${code}</Code><Message>${code}</Message></Error>`);
      return;
    }
    const { method, url, headers } = incoming;
    const forwarded = request({ host: '127.0.0.1', port: this.#storePort, method, path: url, headers }, (response) => {
      outgoing.writeHead(response.statusCode ?? 502, response.headers);
      response.pipe(outgoing);
    });
    forwarded.on('error', () => outgoing.destroy());
    if (fault === 'interrupted') {
      // The store gets the beginning of the object.
      incoming.once('data', (chunk: Buffer) => {
        forwarded.write(chunk.subarray(0, chunk.length / 2), () => {
          forwarded.destroy();
          incoming.destroy();
        });
      });
      incoming.once('end', () => incoming.destroy());
      return;
    }
    incoming.pipe(forwarded);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}
