import { setTimeout as delay } from 'node:timers/promises';
import { Cluster } from '../../../../tools/e2e/src/process/cluster.ts';
import { MemberProcess } from '../../../../tools/e2e/src/process/member-process.ts';
import { EtcdClient } from '../client.ts';
import type { ClientOptions } from '../connection/client-options.ts';
import { isEtcdError } from '../errors/etcd-error.ts';
import { isQuorate, type ServerKind, serverProgram } from './server-program.ts';

/** A server that does not answer within this time has failed to start. */
const startMsMax = 120_000;

/** Options for starting a server. */
export interface ServerOptions {
  readonly name?: string;
  /** `https` if `args` configure TLS. */
  readonly scheme?: 'http' | 'https';
  readonly args?: readonly string[];
  /** Options for the client that waits until the server is ready, if it needs more than the endpoint. */
  readonly client?: Omit<ClientOptions, 'endpoints'>;
}

/** A member, and the proxy in front of it if it has one. Its data directory is kept when it is killed. */
export class ServerProcess implements AsyncDisposable {
  readonly endpoint: string;
  readonly port: number;
  readonly #member: MemberProcess;
  readonly #processes: readonly MemberProcess[];
  readonly #client: ServerOptions['client'];

  private constructor(member: MemberProcess, proxy: MemberProcess | undefined, client: ServerOptions['client']) {
    this.endpoint = (proxy ?? member).endpoint;
    this.port = (proxy ?? member).clientPort;
    this.#member = member;
    this.#processes = proxy ? [member, proxy] : [member];
    this.#client = client;
  }

  /** Starts a server and waits until it answers. */
  static async start(kind: ServerKind, options: ServerOptions = {}): Promise<ServerProcess> {
    const [server] = await ServerProcess.cluster(kind, [options]);
    return server as ServerProcess;
  }

  /** Starts a member for each of the options, and waits until all answer. */
  static async cluster(kind: ServerKind, all: readonly ServerOptions[]): Promise<readonly ServerProcess[]> {
    const servers = await Promise.all(all.map((options) => ServerProcess.#prepare(kind, options)));
    const members = servers.map((server) => server.#member);
    try {
      await Cluster.of(members, () => Promise.all(servers.map((server) => server.ready())));
    } catch (error) {
      await Promise.all(servers.map((server) => server[Symbol.asyncDispose]()));
      throw error;
    }
    return servers;
  }

  static async #prepare(kind: ServerKind, options: ServerOptions): Promise<ServerProcess> {
    const { name = 'default', scheme = 'http', args = [], client } = options;
    const common = { kind: isQuorate(kind) ? 'quorate' : 'etcd', program: [serverProgram(kind)], name } as const;
    const quick = ['--heartbeat-interval=50', '--election-timeout=500'];
    if (kind !== 'quorate-proxy') {
      const member = await MemberProcess.prepare({ ...common, scheme, flags: [...quick, ...args] });
      return new ServerProcess(member, undefined, client);
    }
    // Clients connect to the proxy, so the proxy gets the certificates, and the member advertises the proxy's address.
    const proxy = await MemberProcess.prepare({ ...common, scheme });
    const isTls = args.some((arg) => arg.startsWith('--cert-file'));
    const flags = [...quick, `--advertise-client-urls=${proxy.endpoint}`, ...(isTls ? [] : args)];
    const member = await MemberProcess.prepare({ ...common, flags });
    proxy.startWithOnly([
      ...['grpc-proxy', 'start', `--endpoints=${member.endpoint}`, `--listen-addr=127.0.0.1:${proxy.clientPort}`],
      // Without an address of its own, it passes on the member list unchanged.
      '--advertise-client-url=',
      // A proxy with a CA for client certificates always requires them, so it does not need this flag.
      ...(isTls ? args.filter((arg) => arg !== '--client-cert-auth') : []),
    ]);
    return new ServerProcess(member, proxy, client);
  }

  /** Starts it again after `kill`. */
  spawn(): void {
    for (const each of this.#processes) each.restart();
  }

  /** Resolves once a linearizable read succeeds. */
  async ready(): Promise<void> {
    await using client = new EtcdClient({ ...this.#client, endpoints: this.endpoint });
    try {
      await client.kv.get('is-ready', { timeoutMs: startMsMax, connectTimeoutMs: Number.POSITIVE_INFINITY });
    } catch (error) {
      if (isEtcdError(error) && (error.code === 'permission-denied' || error.code === 'user-empty')) return;
      const logs = this.#processes.map(({ log }) => log.tail()).join('\n');
      throw new Error(`the server did not start; the end of its output:\n${logs}`, { cause: error });
    }
  }

  async kill(): Promise<void> {
    await Promise.all(this.#processes.map((each) => each.stop('SIGKILL')));
  }

  async restart(downMs = 0): Promise<void> {
    await this.kill();
    await delay(downMs);
    this.spawn();
    await this.ready();
  }

  /** Kills the server and starts it with the same cluster id, but without its data. */
  async restartEmpty(): Promise<void> {
    await this.kill();
    await this.#member.wipe();
    await this.restart();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#processes.map((each) => each[Symbol.asyncDispose]()));
  }
}

/** Starts a cluster of three members. */
export function startCluster(kind: ServerKind): Promise<readonly ServerProcess[]> {
  return ServerProcess.cluster(kind, [{ name: 'one' }, { name: 'two' }, { name: 'three' }]);
}
