import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EtcdClient } from '../client.ts';
import type { ClientOptions } from '../connection/client-options.ts';
import { describeValue, invalidArgument } from '../errors/local-errors.ts';
import { type EmbeddedMember, loadServer } from './server-package.ts';

/** A member of a {@link TestCluster}. It can be stopped and restarted. */
export interface TestMember {
  readonly name: string;
  /** The client URL, `http://127.0.0.1:port`. It stays the same after a restart. */
  readonly endpoint: string;
  readonly isRunning: boolean;
  /** Stops the member. Its data is kept. */
  stop(): Promise<void>;
  /** Restarts the member with its data. Resolves when it serves clients. */
  start(): Promise<void>;
}

/** A cluster whose members run in the test's own process. */
export interface TestCluster extends AsyncDisposable {
  readonly members: readonly TestMember[];
  readonly endpoints: readonly string[];
  /** Creates a client for all members. The caller closes it. */
  client(options?: Omit<ClientOptions, 'endpoints'>): EtcdClient;
  /** Stops all members and deletes their data. Disposing the cluster does the same. */
  stop(): Promise<void>;
}

/**
 * Starts a cluster in this process, to test how a program behaves while members are down. Its data is in a temporary
 * folder. `@quorate/server` must be installed alongside this package.
 *
 * @param size number of members; defaults to 3
 * @example
 * ```ts
 * import { startTestCluster } from '@quorate/client/testing';
 *
 * const cluster = await startTestCluster();
 * const client = cluster.client();
 * await cluster.members[0]?.stop();
 * await client.kv.put('a', '1'); // two of three are enough
 * await cluster.members[0]?.start();
 * await client.close();
 * await cluster.stop();
 * ```
 */
export async function startTestCluster(size = 3): Promise<TestCluster> {
  if (!(Number(size) >= 1)) throw invalidArgument(`the size must be a number of members, got ${describeValue(size)}`);
  const folder = await mkdtemp(join(tmpdir(), 'quorate-test-cluster-'));
  const places = await Promise.all(
    Array.from({ length: size }, async (_, at) => ({
      name: `member-${at + 1}`,
      clientUrl: await freeUrl(),
      peerUrl: await freeUrl(),
    })),
  );
  const initialCluster = places.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',');
  const members = places.map((place) => testMember(place, join(folder, place.name), initialCluster));
  const endpoints = members.map(({ endpoint }) => endpoint);
  const stop = async () => {
    await Promise.all(members.map((member) => member.stop()));
    await rm(folder, { recursive: true, force: true });
  };
  try {
    await Promise.all(members.map((member) => member.start()));
  } catch (error) {
    await stop();
    throw error;
  }
  return {
    members,
    endpoints,
    client: (options = {}) => new EtcdClient({ ...options, endpoints }),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

function testMember(
  { name, clientUrl, peerUrl }: { readonly name: string; readonly clientUrl: string; readonly peerUrl: string },
  dataDir: string,
  initialCluster: string,
): TestMember {
  let running: EmbeddedMember | undefined;
  return {
    name,
    endpoint: clientUrl,
    get isRunning() {
      return running !== undefined;
    },
    stop: async () => {
      const member = running;
      running = undefined;
      await member?.stop();
    },
    start: async () => {
      if (running !== undefined) return;
      const { startMember } = await loadServer();
      running = await startMember({ dataDir, clientUrl, peerUrl, flags: { name, 'initial-cluster': initialCluster } });
    },
  };
}

/** A loopback URL with a port that is currently free. */
async function freeUrl(): Promise<string> {
  const server = createServer();
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(0, '127.0.0.1', resolve);
  });
  const address = server.address();
  await new Promise((resolve) => server.close(resolve));
  if (address === null || typeof address === 'string') throw new Error('the system assigned no port to the listener');
  return `http://127.0.0.1:${address.port}`;
}
