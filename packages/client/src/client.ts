import { emptyBytes } from '@quorate/protocol';
import type { Auth } from './auth/auth.ts';
import { createAuth } from './auth/create-auth.ts';
import type { Cluster } from './cluster/cluster.ts';
import { createCluster } from './cluster/create-cluster.ts';
import type { CallOptions } from './connection/call-options.ts';
import { withUsedTls } from './connection/check-options.ts';
import type { ClientOptions } from './connection/client-options.ts';
import { type Connection, createConnection, syncEndpoints } from './connection/connect.ts';
import { remoteKv } from './kv/kv-calls.ts';
import { LeaseClient } from './lease/lease-client.ts';
import { createMaintenance } from './maintenance/create-maintenance.ts';
import type { Maintenance } from './maintenance/maintenance.ts';
import { RemoteStore } from './remote-store.ts';
import { WatchStreams } from './watch/watch-streams.ts';

/**
 * A client for a cluster. It connects on first use. After `close()` it no longer keeps the process alive.
 *
 * @example
 * ```ts
 * import { EtcdClient } from '@quorate/client';
 *
 * const client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * await client.kv.put('greeting', 'hello');
 * console.log(await client.kv.getText('greeting'));
 * await client.close();
 * ```
 */
export class EtcdClient extends RemoteStore implements AsyncDisposable {
  readonly auth: Auth;
  readonly cluster: Cluster;
  readonly maintenance: Maintenance;
  readonly #connection: Connection;

  /**
   * @param options how to reach the cluster, or a connection from `@quorate/client/raw`, which the client then owns
   * @throws {EtcdError} `invalid-argument` if endpoints are missing or malformed, an option has the wrong type, a
   *   certificate is unusable, or Node's `--permission` denies the connection
   */
  constructor(options: ClientOptions | Connection) {
    if (Number.parseInt(process.versions.node, 10) < 26) {
      throw new Error(`@quorate/client needs Node.js 26 or newer, and this is ${process.version}`);
    }
    const connection = isConnection(options) ? options : createConnection(withUsedTls(options));
    const { transport } = connection;
    const { clock, random } = transport.runtime;
    const { closed, connectTimeoutMs } = transport;
    super({
      kv: remoteKv(transport),
      watch: new WatchStreams(transport),
      leases: new LeaseClient(transport),
      context: { clock, random, closed, connectTimeoutMs, namespace: emptyBytes },
    });
    this.#connection = connection;
    this.auth = createAuth(transport);
    this.cluster = createCluster(transport);
    this.maintenance = createMaintenance(transport);
  }

  /** The endpoints currently in use. */
  get endpoints(): readonly string[] {
    return this.#connection.transport.endpoints.names;
  }

  /** Replaces the endpoints with the client URLs of the cluster's members, and returns them. */
  sync(options: CallOptions = {}): Promise<readonly string[]> {
    return syncEndpoints(this.#connection.transport, options);
  }

  /**
   * Closes the client. Pending calls fail with `closed`, watches end, and connections are closed. Leases are not
   * revoked but left to expire.
   */
  close(): Promise<void> {
    this.#connection.close();
    return Promise.resolve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** Callers without TypeScript may pass anything. `createConnection` reports what is wrong with it. */
function isConnection(options: ClientOptions | Connection): options is Connection {
  return typeof options === 'object' && options !== null && 'transport' in options;
}
