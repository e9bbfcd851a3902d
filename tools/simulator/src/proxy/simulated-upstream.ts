import { pause, readEndpoint } from '@quorate/client-core';
import type { Http2ClientConnection } from '@quorate/http2';
import { silentLogger } from '@quorate/ports';
import { Upstream } from '@quorate/server/parts';
import type { ClientNetwork, ClientProcess } from '../bridge/client-network.ts';

const messageBytesMax = 2 ** 21;

/** The longest time by which a single response is late, in milliseconds. */
const lateMsMax = 2_500;

/** Calls are independent of each other, so a response can be overtaken by any others. */
class OvertakenUpstream extends Upstream {
  isLate: () => boolean = () => false;

  override async unary(...args: Parameters<Upstream['unary']>): Promise<Uint8Array> {
    const response = await super.unary(...args);
    if (this.isLate()) await pause(this.runtime.random.below(lateMsMax), undefined, this.runtime.clock);
    return response;
  }
}

/** The proxy's gRPC client on the simulated network. The proxy's own clients use it too. */
export class SimulatedUpstream {
  readonly upstream: OvertakenUpstream;
  readonly #connections: Http2ClientConnection[] = [];

  /** @param concurrentStreamsMax of each connection, as if the server had set it */
  constructor(
    network: ClientNetwork,
    process: ClientProcess,
    streamWindowBytes: number,
    concurrentStreamsMax = 20_000,
  ) {
    const limits = { concurrentStreamsMax, streamWindowBytes };
    this.upstream = new OvertakenUpstream(
      [],
      {
        tls: () => undefined,
        // The proxy's defaults.
        keepaliveMs: 6_000,
        keepaliveTimeoutMs: 4_000,
        pingsIdle: false,
        logger: silentLogger,
        runtime: process,
        dial: async ({ host }, _tls, handler) => {
          const connection = await network.dial(process, host, handler, { limits });
          this.#connections.push(connection);
          return connection;
        },
      },
      { sendBytesMax: messageBytesMax, receiveBytesMax: messageBytesMax },
    );
  }

  get openStreams(): number {
    return this.#connections.reduce((sum, { closed, stats }) => sum + (closed ? 0 : stats.streamsOpen), 0);
  }

  connectTo(hosts: readonly string[]): void {
    const addresses = hosts.map((host) => readEndpoint(`${host}:2379`, false));
    this.upstream.replace(addresses.filter((address) => typeof address !== 'string'));
  }
}
