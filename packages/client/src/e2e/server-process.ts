import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freePort } from '@quorate/real-etcd';
import { EtcdClient } from '../client.ts';
import type { ClientOptions } from '../connection/client-options.ts';
import { isEtcdError } from '../errors/etcd-error.ts';
import { type ServerKind, serverProgram } from './server-program.ts';

/** A server that does not answer within this time has failed to start. */
const startMsMax = 120_000;

/** The running servers. If a test fails halfway, its servers are killed when the test process exits. */
const running = new Set<ChildProcess>();
process.on('exit', () => {
  for (const child of running) child.kill('SIGKILL');
});

/** Options for starting a server. */
export interface ServerOptions {
  readonly name?: string;
  readonly clientPort?: number;
  readonly peerPort?: number;
  /** The members of the cluster, as `name=url,…`. Defaults to this server alone. */
  readonly initialCluster?: string;
  /** `https` if `args` configure TLS. */
  readonly scheme?: 'http' | 'https';
  readonly args?: readonly string[];
  /** Options for the client that waits until the server is ready, if it needs more than the endpoint. */
  readonly client?: Omit<ClientOptions, 'endpoints'>;
}

/** A server in its own process. Its data directory is kept when it is killed. */
export class ServerProcess implements AsyncDisposable {
  readonly endpoint: string;
  readonly port: number;
  readonly #kind: ServerKind;
  /** The command lines of the member and of the proxy in front of it, if there is one. */
  readonly #programs: readonly (readonly string[])[];
  readonly #folder: string;
  readonly #client: Omit<ClientOptions, 'endpoints'>;
  #children: readonly ChildProcess[] = [];
  #output = '';

  private constructor(
    kind: ServerKind,
    port: number,
    endpoint: string,
    folder: string,
    programs: readonly (readonly string[])[],
    client: Omit<ClientOptions, 'endpoints'>,
  ) {
    this.#kind = kind;
    this.port = port;
    this.endpoint = endpoint;
    this.#folder = folder;
    this.#programs = programs;
    this.#client = client;
  }

  /** Creates a server without starting it. */
  static async prepare(kind: ServerKind, options: ServerOptions = {}): Promise<ServerProcess> {
    const { name = 'default', scheme = 'http' } = options;
    const port = options.clientPort ?? (await freePort());
    const peerUrl = `http://127.0.0.1:${options.peerPort ?? (await freePort())}`;
    const endpoint = `${scheme}://127.0.0.1:${port}`;
    const folder = mkdtempSync(join(tmpdir(), 'quorate-client-'));
    const hasProxy = kind === 'quorate-proxy';
    const memberUrl = hasProxy ? `http://127.0.0.1:${await freePort()}` : endpoint;
    const args = [
      ['--name', name],
      ['--data-dir', join(folder, 'data')],
      ['--listen-client-urls', memberUrl],
      ['--advertise-client-urls', endpoint],
      ['--listen-peer-urls', peerUrl],
      ['--initial-advertise-peer-urls', peerUrl],
      ['--initial-cluster', options.initialCluster ?? `${name}=${peerUrl}`],
      ['--heartbeat-interval', '50'],
      ['--election-timeout', '500'],
      ...(hasProxy ? [] : [options.args ?? []]),
    ].flat();
    const programs = hasProxy ? behindProxy(args, options.args ?? [], memberUrl, port) : [args];
    return new ServerProcess(kind, port, endpoint, folder, programs, options.client ?? {});
  }

  /** Starts a server and waits until it answers. */
  static async start(kind: ServerKind, options: ServerOptions = {}): Promise<ServerProcess> {
    const server = await ServerProcess.prepare(kind, options);
    server.spawn();
    try {
      await server.ready();
    } catch (error) {
      await server[Symbol.asyncDispose]();
      throw error;
    }
    return server;
  }

  spawn(): void {
    this.#output = '';
    this.#children = this.#programs.map((args) => {
      const child = spawn(serverProgram(this.#kind), args, { stdio: ['ignore', 'pipe', 'pipe'] });
      for (const stream of [child.stdout, child.stderr]) {
        stream.on('data', (chunk: Buffer) => {
          this.#output = (this.#output + chunk.toString()).slice(-8192);
        });
      }
      running.add(child);
      child.once('exit', () => running.delete(child));
      return child;
    });
  }

  /** Resolves once a linearizable read succeeds. */
  async ready(): Promise<void> {
    await using client = new EtcdClient({ ...this.#client, endpoints: this.endpoint });
    try {
      await client.kv.get('is-ready', { timeoutMs: startMsMax, connectTimeoutMs: Number.POSITIVE_INFINITY });
    } catch (error) {
      if (isEtcdError(error) && (error.code === 'permission-denied' || error.code === 'user-empty')) return;
      throw new Error(`${this.#kind} did not start; the end of its output:\n${this.#output}`, { cause: error });
    }
  }

  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const alive = this.#children.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null);
    const exited = alive.map((child) => once(child, 'exit'));
    for (const child of alive) child.kill(signal);
    await Promise.all(exited);
  }

  /** Suspends the process. Its connections stay open, but it does not answer. */
  freeze(): void {
    for (const child of this.#children) child.kill('SIGSTOP');
  }

  thaw(): void {
    for (const child of this.#children) child.kill('SIGCONT');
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
    rmSync(join(this.#folder, 'data'), { recursive: true });
    await this.restart();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.thaw();
    await this.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/**
 * Clients connect to the proxy, so the proxy gets the certificates, and the member advertises the proxy's address. The
 * proxy has no advertised address of its own, so that it passes on the member list unchanged.
 */
function behindProxy(
  memberArgs: readonly string[],
  args: readonly string[],
  memberUrl: string,
  port: number,
): readonly (readonly string[])[] {
  const isTls = args.some((arg) => arg.startsWith('--cert-file'));
  const proxyArgs = [
    ['grpc-proxy', 'start'],
    ['--endpoints', memberUrl],
    ['--listen-addr', `127.0.0.1:${port}`],
    ['--advertise-client-url', ''],
  ].flat();
  if (!isTls) return [[...memberArgs, ...args], proxyArgs];
  // A proxy with a CA for client certificates always requires them, so it does not need this flag.
  return [memberArgs, [...proxyArgs, ...args.filter((arg) => arg !== '--client-cert-auth')]];
}

/** Starts a cluster of three members. */
export async function startCluster(kind: ServerKind): Promise<readonly ServerProcess[]> {
  const names = ['one', 'two', 'three'];
  const ports: number[] = [];
  for (const _name of names) {
    // The ports are only bound when the servers start, so check that none is used twice.
    let port = await freePort();
    while (ports.includes(port)) port = await freePort();
    ports.push(port);
  }
  const initialCluster = names.map((name, index) => `${name}=http://127.0.0.1:${ports[index]}`).join(',');
  const members = await Promise.all(
    names.map((name, index) => {
      const peerPort = ports[index];
      return ServerProcess.prepare(kind, { name, initialCluster, ...(peerPort === undefined ? {} : { peerPort }) });
    }),
  );
  for (const member of members) member.spawn();
  await Promise.all(members.map((member) => member.ready()));
  return members;
}
