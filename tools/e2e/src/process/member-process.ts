import { type ChildProcess, spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '@quorate/real-etcd';
import { type DiskOptions, MemberDisk } from '../disk/member-disk.ts';
import { bareEnvironment } from '../programs/bare-environment.ts';
import { type ServerKind, serverProgram, serverUnderTest } from '../programs/server-program.ts';
import { LogCollector } from './log-collector.ts';
import { waitUntilFrozen } from './wait-until-frozen.ts';

/** A member elects itself in about a second, but can take many times longer on a busy machine. */
const readyMsMax = 120_000;

/** etcd's gRPC library prints warnings to standard error, and 3.7 logs the closing of its own listeners as an error. */
const etcdLine = /^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d WARNING: |"caller":"embed\/etcd\.go:/;

/** How to start a member. */
export interface MemberOptions {
  readonly kind?: ServerKind;
  readonly name?: string;
  /** The host in its URLs. Default: 127.0.0.1. */
  readonly host?: string;
  /** Its client and peer port, if it has a network of its own. Default: free ones. */
  readonly ports?: readonly [number, number];
  /** The scheme of its client URL. For TLS, the caller provides the flags. */
  readonly scheme?: 'http' | 'https';
  /**
   * The scheme of its peer URL. For TLS, the caller provides the flags. Unix sockets are created in the working
   * directory, which the members must then share.
   */
  readonly peerScheme?: 'http' | 'https' | 'unix' | 'unixs';
  /** The working directory. By default, each member has its own. */
  readonly workingDirectory?: string;
  /** The program and its first arguments, to use in place of the default for `kind`. */
  readonly program?: readonly string[];
  /** The signal with which it is disposed of. Default: SIGKILL. */
  readonly lastSignal?: NodeJS.Signals;
  /** Additional flags. */
  readonly flags?: readonly string[];
  /** Gives the member its own disk, which can fail. */
  readonly disk?: DiskOptions;
  /** Environment variables. Apart from these and PATH, the member gets none. */
  readonly environment?: Readonly<Record<string, string>>;
}

/** How a process ended. */
export interface ProcessEnd {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

const existing = new Set<MemberProcess>();

// Even if a program or test ends early, it must not leave processes or directories behind.
process.on('exit', () => {
  for (const member of existing) member.abandon();
});
// vitest sends these signals to a worker whose test took too long.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));

/** An error that etcd logs if a slow machine delays the first commit to its database. It tries again 4 s later. */
const etcdBeforeFirstCommit = 'failed to update storage version';

/** A member in its own process, with loopback ports and a temporary directory. */
export class MemberProcess {
  #kind: ServerKind;
  readonly name: string;
  readonly folder: string;
  /** The host in its URLs. A change takes effect with the next `start`. */
  host: string;
  readonly clientPort: number;
  readonly peerPort: number;
  readonly log = new LogCollector();
  #stdout = '';
  #child: ChildProcess | undefined;
  #ended: Promise<ProcessEnd> = Promise.resolve({ code: null, signal: null });
  #logFrom = 0;
  #arguments: readonly string[] = [];
  #advertisedPeerPort: number | undefined;
  #isKept = false;
  #starts = 0;
  #through: readonly string[] = [];
  readonly #programs = new Map<ServerKind, readonly string[]>();
  readonly #environment: Record<string, string>;
  readonly #options: MemberOptions;
  readonly #disk: MemberDisk | undefined;

  private constructor(
    options: MemberOptions,
    folder: string,
    disk: MemberDisk | undefined,
    clientPort: number,
    peerPort: number,
  ) {
    this.#options = options;
    this.#disk = disk;
    if (options.program) this.#programs.set(options.kind ?? serverUnderTest(), options.program);
    this.#environment = { ...options.environment };
    this.#kind = options.kind ?? serverUnderTest();
    this.name = options.name ?? 'm1';
    this.folder = folder;
    this.host = options.host ?? '127.0.0.1';
    this.clientPort = clientPort;
    this.peerPort = peerPort;
    existing.add(this);
  }

  /** Reserves ports and a directory, without starting anything. */
  static async prepare(options: MemberOptions = {}): Promise<MemberProcess> {
    const folder = await mkdtemp(join(tmpdir(), 'quorate-e2e-'));
    const disk = options.disk && (await MemberDisk.under(folder, options.disk));
    const [clientPort, peerPort] = options.ports ?? [await freePort(), await freePort()];
    return new MemberProcess(options, folder, disk, clientPort, peerPort);
  }

  /** Starts a single-member cluster and waits until it serves clients. */
  static async single(options: MemberOptions = {}): Promise<MemberProcess> {
    const member = await MemberProcess.prepare(options);
    member.start([member]);
    await member.ready();
    return member;
  }

  /** The kind of server that it runs, or ran last. */
  get kind(): ServerKind {
    return this.#kind;
  }

  get endpoint(): string {
    return `${this.#options.scheme ?? 'http'}://${this.host}:${this.clientPort}`;
  }

  /** The URL at which other members reach it. */
  get peerUrl(): string {
    return this.#peerUrlAt(this.#advertisedPeerPort ?? this.peerPort);
  }

  /**
   * From the next start on, runs the member through another program, which must replace itself with the member. An
   * example is a shell that sets a limit first.
   */
  startThrough(words: readonly string[]): void {
    this.#through = words;
  }

  /** From the next start on, uses another program for a kind of server, such as another etcd release. */
  runAs(kind: ServerKind, program: readonly string[]): void {
    this.#programs.set(kind, program);
  }

  /** Sets an environment variable, which takes effect at the next start. */
  setEnvironment(name: string, value: string): void {
    this.#environment[name] = value;
  }

  /** Advertises another peer port, from which a proxy forwards to the real one. Call this before the first start. */
  advertisePeerPort(port: number): void {
    this.#advertisedPeerPort = port;
  }

  /** How many times it has been started. */
  get starts(): number {
    return this.#starts;
  }

  get isRunning(): boolean {
    return this.#child !== undefined && this.#child.exitCode === null && this.#child.signalCode === null;
  }

  get dataDir(): string {
    return join(this.folder, 'data');
  }

  /** Everything printed to standard output. A server should print nothing there. */
  get stdout(): string {
    return this.#stdout;
  }

  /** The disk it was given. */
  get disk(): MemberDisk {
    if (!this.#disk) throw new Error(`${this.name} has no disk of its own`);
    return this.#disk;
  }

  get pid(): number {
    const pid = this.#child?.pid;
    if (pid === undefined) throw new Error(`${this.name} does not run`);
    return pid;
  }

  /** The flags with which a restore makes its data directory, as a member of the given cluster. */
  restoreFlags(cluster: readonly MemberProcess[] = [this], dataDir = this.dataDir): string[] {
    return [
      `--name=${this.name}`,
      `--data-dir=${dataDir}`,
      `--initial-cluster=${cluster.map(({ name, peerUrl }) => `${name}=${peerUrl}`)}`,
      `--initial-advertise-peer-urls=${this.peerUrl}`,
    ];
  }

  /** Starts the process as a member of the given cluster. */
  start(cluster: readonly MemberProcess[], state: 'new' | 'existing' = 'new'): void {
    const members = cluster.map((member) => `${member.name}=${member.peerUrl}`).join(',');
    this.startWith([`--initial-cluster=${members}`, `--initial-cluster-state=${state}`]);
  }

  /** Starts the process with flags that tell it how to find its cluster. */
  startWith(bootstrap: readonly string[]): void {
    this.startWithOnly([
      `--name=${this.name}`,
      `--data-dir=${this.dataDir}`,
      `--listen-client-urls=${this.endpoint}`,
      `--advertise-client-urls=${this.endpoint}`,
      `--listen-peer-urls=${this.#peerUrlAt(this.peerPort)}`,
      `--initial-advertise-peer-urls=${this.peerUrl}`,
      ...bootstrap,
      ...(this.#options.flags ?? []),
    ]);
  }

  /** Starts the process with exactly these arguments. */
  startWithOnly(words: readonly string[]): void {
    this.#arguments = words;
    this.restart();
  }

  /** Restarts the process with the same arguments, optionally as the other kind of server or with additional flags. */
  restart(as: ServerKind = this.#kind, flags: readonly string[] = []): void {
    this.#kind = as;
    this.#starts++;
    if (as === 'etcd') this.log.ignore(etcdLine);
    this.#logFrom = this.log.raw.length;
    const [program = '', ...words] = [
      ...(this.#disk?.through ?? []),
      ...this.#through,
      ...(this.#programs.get(this.#kind) ?? [serverProgram(this.#kind)]),
      ...this.#arguments,
      ...flags,
    ];
    const child = spawn(program, words, {
      cwd: this.#options.workingDirectory ?? this.folder,
      env: { ...bareEnvironment(), ...this.#disk?.environment, ...this.#environment },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      this.#stdout += text;
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => this.log.append(text));
    this.#child = child;
    this.#ended = new Promise((resolve, reject) => {
      child.once('error', reject);
      child.once('close', (code, signal) => resolve({ code, signal }));
    });
    this.#ended.catch(() => {});
  }

  /** Resolves once the member serves clients, or has logged `text` if that is given. Rejects if it ends first. */
  async ready(text?: string, timeoutMs = readyMsMax): Promise<void> {
    const early = this.#ended.then(({ code, signal }) => {
      throw new Error(`${this.name} ended (${signal ?? code}) before it was ready:\n${this.log.tail()}`);
    });
    // etcd says that it is ready before it reads its certificate, and ends if the file is being replaced then.
    const line = this.#kind === 'etcd' ? 'serving client traffic' : 'ready to serve client requests';
    await Promise.race([this.log.waitFor(text ?? line, timeoutMs, this.#logFrom), early]);
    early.catch(() => {});
  }

  /** Sends a signal. Only SIGSTOP has taken effect on return. */
  signal(name: NodeJS.Signals): void {
    if (this.#child?.kill(name) && name === 'SIGSTOP') waitUntilFrozen(this.pid);
  }

  /** Sends a signal that ends the process, and waits for it to end. */
  async stop(name: NodeJS.Signals = 'SIGTERM'): Promise<ProcessEnd> {
    this.signal(name);
    return this.#ended;
  }

  /** Stops the process, restarts it, and resolves once it is ready. */
  async bounce(signal?: NodeJS.Signals, as?: ServerKind, flags?: readonly string[]): Promise<void> {
    await this.stop(signal);
    this.restart(as, flags);
    await this.ready();
  }

  /** Resolves once the process has ended by itself. */
  ended(): Promise<ProcessEnd> {
    return this.#ended;
  }

  /** Keeps the directory after the test, so that a failure can be investigated. */
  keep(): void {
    this.#isKept = true;
  }

  /** Deletes the member's data, as if it had lost its disk. The member must not be running. */
  async wipe(): Promise<void> {
    await rm(this.dataDir, { recursive: true, force: true });
  }

  /**
   * Throws if the log has a line of level error or above or a line that is not JSON, or if anything was printed to
   * standard output.
   */
  assertCleanLog(): void {
    const bad = this.log
      .parsed()
      .filter(({ level, msg }) => ['error', 'panic', 'fatal'].includes(level) && msg !== etcdBeforeFirstCommit);
    if (bad.length > 0)
      throw new Error(`${this.name} logged errors: ${bad.map((line) => JSON.stringify(line)).join('\n')}`);
    if (this.#stdout !== '') throw new Error(`${this.name} printed on standard output: ${this.#stdout}`);
  }

  /** Kills the process and removes the directory, without waiting. */
  abandon(): void {
    this.signal('SIGKILL');
    if (!this.#isKept) rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  /** Kills the process if it is running, and removes the directory. */
  async [Symbol.asyncDispose](): Promise<void> {
    existing.delete(this);
    if (this.isRunning) await this.stop(this.#options.lastSignal ?? 'SIGKILL');
    await this.#disk?.[Symbol.asyncDispose]();
    if (!this.#isKept) await rm(this.folder, { recursive: true, force: true });
  }

  #peerUrlAt(port: number): string {
    return `${this.#options.peerScheme ?? 'http'}://${this.host}:${port}`;
  }
}
