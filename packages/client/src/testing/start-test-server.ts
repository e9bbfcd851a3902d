import { EtcdClient } from '../client.ts';
import type { ClientOptions } from '../connection/client-options.ts';
import { loadServer, type StartMemberOptions } from './server-package.ts';

/** A single member that runs in the test's own process. */
export interface TestServer extends AsyncDisposable {
  /** The client URL, `http://127.0.0.1:port`. */
  readonly endpoint: string;
  /** Creates a client for the member. The caller closes it. */
  client(options?: Omit<ClientOptions, 'endpoints'>): EtcdClient;
  /** Stops the member. Data kept in memory is lost. Disposing the server does the same. */
  stop(): Promise<void>;
}

/**
 * Starts a single member in this process, to test against without a container. By default it uses a free port and keeps
 * its data in memory. `@quorate/server` must be installed alongside this package.
 *
 * @example
 * ```ts
 * import { startTestServer } from '@quorate/client/testing';
 *
 * const server = await startTestServer();
 * const client = server.client();
 * await client.kv.put('a', '1');
 * await client.close();
 * await server.stop();
 * ```
 */
export async function startTestServer(options: StartMemberOptions = {}): Promise<TestServer> {
  const { startMember } = await loadServer();
  const inMemory = (options.dataDir ?? options.flags?.['data-dir']) === undefined;
  // What is not an object is the server's to refuse.
  const member = await startMember(inMemory && typeof options === 'object' ? { inMemory, ...options } : options);
  return {
    endpoint: member.clientUrl,
    client: (clientOptions = {}) => new EtcdClient({ ...clientOptions, endpoints: [member.clientUrl] }),
    stop: () => member.stop(),
    [Symbol.asyncDispose]: () => member.stop(),
  };
}
