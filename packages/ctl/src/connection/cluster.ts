import type { EtcdClient } from '@quorate/client';
import {
  type CallKind,
  type CallOptions,
  type ClientOptions,
  type Connection,
  currentEndpoint,
  readMessages,
} from '@quorate/client/raw';
import { shellCommand } from '@quorate/go-text';
import { MemberListRequest, type MethodDescriptor, services } from '@quorate/protocol';
import { clusterNameFlag } from '../clusters/use-saved-cluster.ts';
import type { CommandContext } from '../command-spec.ts';
import { outputFormat } from '../printing/print.ts';
import { clientSettings } from './client-settings.ts';
import { commandWords } from './command-flags.ts';
import { noResponseFrom } from './connection-reasons.ts';
import { useEnvironment } from './connection-settings.ts';
import { explainError } from './explain-error.ts';
import { ShortCalls } from './short-calls.ts';

/** The names of the calls after which something is gone. */
const destructive = /Delete|Remove|Revoke|Compact|Disable|Downgrade/;

/** Time for a page, in milliseconds: the default of `--command-timeout`. */
const pageMsMax = 5_000;

/**
 * A connection to the cluster that the flags describe. Its errors are {@link CtlError}s with the messages of etcd's
 * tools.
 */
export class Cluster implements Disposable {
  readonly #context: CommandContext;
  readonly #settings: ClientOptions;
  readonly #shortCalls: ShortCalls;
  /** The client's connection, for everything else. */
  #connection: Promise<Connection> | undefined;
  #isPlaceSaid = false;

  constructor(context: CommandContext, settings: ClientOptions) {
    this.#context = context;
    this.#settings = settings;
    this.#shortCalls = new ShortCalls(settings);
  }

  /** Reads the environment, checks the output format and prepares the connection. The first call connects. */
  static async connect(context: CommandContext): Promise<Cluster> {
    useEnvironment(context);
    outputFormat(context);
    return Cluster.connectWith(context, await clientSettings(context));
  }

  /** Like `connect`, but with given settings, for commands that open several connections. */
  static async connectWith(context: CommandContext, settings: ClientOptions): Promise<Cluster> {
    const cluster = new Cluster(context, settings);
    // Logging in needs a connection, so connect first, within --dial-timeout.
    if (settings.credentials !== undefined && 'username' in settings.credentials) {
      await cluster.dial(context.flags.milliseconds('dial-timeout'));
    }
    return cluster;
  }

  /**
   * Waits until an endpoint is connected. On failure, closes this connection for good.
   *
   * @throws {CtlError} if that takes longer than `timeoutMs`
   */
  async dial(timeoutMs: number): Promise<void> {
    const connection = await this.#open();
    const { dial } = await import('./open-connection.ts');
    try {
      await dial(connection, timeoutMs, this.#context.io.interrupted);
    } catch (error) {
      connection.close();
      throw error;
    }
  }

  /**
   * A full client on this connection, for operations that must survive the loss of a member. It is closed together with
   * the cluster.
   */
  async client(): Promise<EtcdClient> {
    const { EtcdClient } = await import('@quorate/client');
    return new EtcdClient(await this.#open());
  }

  /** A command for pasting that connects as this one has. */
  commandFor(...words: readonly string[]): string {
    const { commandPrefix, commandFlags } = commandWords(this.#context, this.#settings);
    const program = [...commandPrefix, this.#context.tool.name];
    return shellCommand(...program, '--endpoints', this.endpoints.join(), ...commandFlags, ...words);
  }

  get endpoints(): readonly string[] {
    return [this.#settings.endpoints].flat();
  }

  /** The first endpoint whose member has all acknowledged writes. Rejects with the client's own error. */
  async currentEndpoint(): Promise<string> {
    return currentEndpoint((await this.#open()).transport, { signal: this.#context.io.interrupted });
  }

  /** The user that the cluster sees; `undefined` if there is none, or if it is unknown. */
  async userName(): Promise<string | undefined> {
    // Loaded on demand, because OpenSSL takes as long as a short command.
    return (await import('./own-name.ts')).ownName(this.#settings);
  }

  /** A hint on what to check while no endpoint can be connected. */
  async noResponseHint(): Promise<string> {
    const { transport } = await this.#open();
    return noResponseFrom(this.endpoints, await transport.endpoints.whyNotReady(undefined));
  }

  /** Fetches a page such as `/metrics` from whichever endpoint responds first. */
  async page(path: string): Promise<string> {
    const { fetchPage } = await import('./fetch-page.ts');
    const signal = AbortSignal.any([this.#context.io.interrupted, AbortSignal.timeout(pageMsMax)]);
    return Promise.any(this.endpoints.map((endpoint) => fetchPage(endpoint, path, this.#settings.tls, signal)));
  }

  /** Makes a read-only call. */
  read<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Request,
    options?: CallOptions,
  ): Promise<Response> {
    return this.call(method, request, 'read', options).catch(this.#explain(options));
  }

  /** Makes a call that may change something. It is not retried if it may have been executed. */
  write<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Request,
    options?: CallOptions,
  ): Promise<Response> {
    if (destructive.test(method.name)) this.#sayWhere();
    return this.call(method, request, 'write', options).catch(this.#explain(options));
  }

  /** Yields the messages that the server streams back. */
  async *messages<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Request,
    options: CallOptions = {},
  ): AsyncGenerator<Response, void, undefined> {
    try {
      yield* readMessages((await this.#open()).transport, method, request, options);
    } catch (error) {
      throw explainError(error, this.#context, options.endpoint);
    }
  }

  [Symbol.dispose](): void {
    this.#shortCalls[Symbol.dispose]();
    this.#connection?.then(({ close }) => close()).catch(() => undefined);
  }

  /** Tells a person, once, which of the saved clusters loses something. */
  #sayWhere(): void {
    const { flags, io } = this.#context;
    const name = flags.has(clusterNameFlag) ? flags.string(clusterNameFlag) : '';
    if (this.#isPlaceSaid || name === '' || !io.stderr.isTerminal) return;
    this.#isPlaceSaid = true;
    io.stderr.write(`On ${name} (${this.endpoints.join(', ')}):\n`);
  }

  #open(): Promise<Connection> {
    this.#connection ??= import('./open-connection.ts').then(({ openConnection }) => openConnection(this.#settings));
    return this.#connection;
  }

  #explain({ endpoint }: CallOptions = {}) {
    return (error: unknown) => Promise.reject(explainError(error, this.#context, endpoint));
  }

  /** Makes a call, and rejects with the client's own error. */
  async call<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Request,
    kind: CallKind,
    options: CallOptions = {},
  ): Promise<Response> {
    const signal = options.signal ?? this.#context.io.interrupted;
    const all = { ...options, signal };
    const isShort = this.#connection === undefined;
    const response = isShort ? await this.#shortCalls.call(method, request, kind, all) : undefined;
    return response ?? (await (await this.#open()).transport.unary(method, request, kind, all));
  }
}

/** The endpoints that a command applies to: the given ones, or with `--cluster` the client URLs of all members. */
export async function chosenEndpoints(cluster: Cluster, isWholeCluster: boolean): Promise<readonly string[]> {
  if (!isWholeCluster) return cluster.endpoints;
  const request = MemberListRequest.create({ linearizable: true });
  const { members } = await cluster.read(services['etcdserverpb.Cluster'].MemberList, request);
  return [...new Set(members.flatMap(({ clientUrls }) => clientUrls))];
}
