import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { freePort } from '@quorate/real-etcd';

/** A TCP proxy in front of a server. It can cut, delay, slow down and partition the connections. */
export class TcpProxy implements AsyncDisposable {
  readonly endpoint: string;
  /** How much has arrived from both sides. */
  bytes = 0;
  readonly #server: Server;
  readonly #target: number;
  readonly #pairs = new Set<readonly [Socket, Socket]>();
  #delayMs = 0;
  #bytesPerMs = 0;
  #isPartitioned = false;
  #refuses = false;

  private constructor(server: Server, port: number, target: number) {
    this.#server = server;
    this.#target = target;
    this.endpoint = `http://127.0.0.1:${port}`;
    server.on('connection', (socket) => this.#accept(socket));
  }

  static async start(targetPort: number): Promise<TcpProxy> {
    const port = await freePort();
    const server = createServer();
    server.listen(port, '127.0.0.1');
    await once(server, 'listening');
    return new TcpProxy(server, port, targetPort);
  }

  /** Resets all connections, but accepts new ones. */
  cut(): void {
    for (const [one, other] of this.#pairs) {
      one.resetAndDestroy();
      other.destroy();
    }
    this.#pairs.clear();
  }

  /** Resets all connections and refuses new ones, until called with `false`. */
  refuse(refuses = true): void {
    this.#refuses = refuses;
    if (refuses) this.cut();
  }

  /**
   * Drops all traffic but keeps the connections open, until {@link heal} is called. The dropped data is lost together
   * with its connection.
   */
  partition(): void {
    this.#isPartitioned = true;
  }

  heal(): void {
    this.#isPartitioned = false;
    this.cut();
  }

  /** Delays all traffic by this time. */
  delay(ms: number): void {
    this.#delayMs = ms;
  }

  /** Lets new connections carry only this much in each direction. Whatever is sent faster waits in the proxy. */
  limitRate(bytesPerMs: number): void {
    this.#bytesPerMs = bytesPerMs;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.cut();
    this.#server.close();
    await once(this.#server, 'close');
  }

  #accept(socket: Socket): void {
    if (this.#refuses) {
      socket.resetAndDestroy();
      return;
    }
    const upstream = connect(this.#target, '127.0.0.1');
    const pair = [socket, upstream] as const;
    this.#pairs.add(pair);
    this.#forward(this.#paced(socket), upstream);
    this.#forward(this.#paced(upstream), socket);
    const drop = () => {
      this.#pairs.delete(pair);
      socket.destroy();
      upstream.destroy();
    };
    for (const end of pair) end.on('error', drop).on('close', drop);
  }

  #paced(from: Socket): Readable {
    const bytesPerMs = this.#bytesPerMs;
    if (bytesPerMs === 0) return from;
    const paced = new Readable({ read() {} });
    let waiting = Buffer.alloc(0);
    from.on('data', (chunk: Buffer) => {
      waiting = Buffer.concat([waiting, chunk]);
    });
    const pace = setInterval(() => {
      if (waiting.length > 0) paced.push(waiting.subarray(0, 10 * bytesPerMs));
      waiting = waiting.subarray(10 * bytesPerMs);
    }, 10);
    from.on('close', () => clearInterval(pace));
    return paced;
  }

  #forward(from: Readable, to: Socket): void {
    // Data that arrives later must not overtake data that is still delayed.
    let last = Promise.resolve();
    let held = 0;
    from.on('data', (chunk) => {
      this.bytes += chunk.length;
      if (this.#isPartitioned) return;
      if (this.#delayMs === 0 && held === 0) {
        to.write(chunk);
        return;
      }
      held++;
      const due = delay(this.#delayMs);
      last = Promise.all([last, due]).then(() => {
        held--;
        if (!to.destroyed && !this.#isPartitioned) to.write(chunk);
      });
    });
  }
}
