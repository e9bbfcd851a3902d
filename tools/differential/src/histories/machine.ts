import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { type Client, Metadata } from '@grpc/grpc-js';
import { callUnary, MemberProcess, openChannel, type UnaryMethod } from '@quorate/e2e';
import { services } from '@quorate/protocol';
import { freePort } from '@quorate/real-etcd';
import type { Program } from './programs.ts';

/** How long a call may take, in milliseconds. etcd would wait longer for a proposal that went to a dead leader. */
const callMsMax = 5_000;

/** A member as the operator knows it. */
export interface ListedMember {
  readonly id: bigint;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

/** One member with its data directory, on which different programs run in turn. */
export class Machine {
  readonly process: MemberProcess;
  program: Program;
  id = 0n;
  isLearner = false;
  /** etcd before 3.5.31 lists a learner as a voter once it has updated its URL, although it has no vote. */
  isMislisted = false;
  /** Stays set after a restore. */
  wasMislisted = false;
  /** False while it is stopped, killed or frozen on purpose. */
  isUp = false;
  peerUrl: string;
  /** More flags for every start. */
  flags: readonly string[] = [];
  #channel: Client;

  private constructor(process: MemberProcess, program: Program) {
    this.process = process;
    this.program = program;
    this.peerUrl = process.peerUrl;
    this.#channel = openChannel(process.endpoint);
  }

  static async prepare(name: string, program: Program): Promise<Machine> {
    return new Machine(await MemberProcess.prepare({ name, kind: 'etcd' }), program);
  }

  static async newPeerUrl(): Promise<string> {
    return `http://127.0.0.1:${await freePort()}`;
  }

  get name(): string {
    return this.process.name;
  }

  toString(): string {
    return `${this.name} (${this.program.name}${this.isLearner ? ', learner' : ''})`;
  }

  /** Starts its program. Settings are variables, because every release ignores those that it does not know. */
  start(settings: Readonly<Record<string, string>>, flags: readonly string[]): void {
    for (const [name, value] of Object.entries(settings)) this.process.setEnvironment(name, value);
    this.process.log.append(`=== ${new Date().toISOString()} ${this.program.name} ${flags.join(' ')}\n`);
    this.process.runAs(this.process.kind, [this.program.server]);
    this.process.startWith([
      `--listen-peer-urls=${this.peerUrl}`,
      `--initial-advertise-peer-urls=${this.peerUrl}`,
      ...this.flags,
      ...flags,
    ]);
    this.isUp = true;
  }

  async stop(signal: 'SIGTERM' | 'SIGKILL' = 'SIGTERM'): Promise<void> {
    this.isUp = false;
    // As a service manager does. etcd can wait for ever for a leader that will not come.
    const timer = setTimeout(() => this.process.signal('SIGKILL'), 4 * callMsMax);
    await this.process.stop(signal);
    clearTimeout(timer);
    this.#channel.close();
    this.#channel = openChannel(this.process.endpoint);
  }

  freeze(isFrozen: boolean): void {
    this.isUp = !isFrozen;
    this.process.signal(isFrozen ? 'SIGSTOP' : 'SIGCONT');
  }

  call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Partial<Request>,
    token?: string,
    timeoutMs = callMsMax,
  ): Promise<Response> {
    const options = { deadline: Date.now() + timeoutMs };
    return callUnary(this.#channel, method, method.request.create(request), options, token);
  }

  /** The list that it gives to a member that joins. Learners have it too, and it needs no quorum. */
  async membersForPeers(): Promise<ListedMember[]> {
    const text = await (await fetch(`${this.peerUrl}/members`, { signal: AbortSignal.timeout(callMsMax) })).text();
    const members: { id: string; name?: string; peerURLs: string[]; clientURLs?: string[]; isLearner?: boolean }[] =
      JSON.parse(text.replace(/"id":(\d+)/g, '"id":"$1"'));
    return members.map(({ id, name = '', peerURLs, clientURLs = [], isLearner = false }) => {
      return { id: BigInt(id), name, peerUrls: peerURLs, clientUrls: clientURLs, isLearner };
    });
  }

  async clusterVersion(): Promise<string> {
    const response = await fetch(`${this.process.endpoint}/version`, { signal: AbortSignal.timeout(callMsMax) });
    return ((await response.json()) as { etcdcluster: string }).etcdcluster.slice(0, 3);
  }

  async saveSnapshot(path: string, token: string | undefined): Promise<void> {
    const method = services['etcdserverpb.Maintenance'].Snapshot;
    const metadata = new Metadata();
    if (token !== undefined) metadata.set('token', token);
    const blobs = this.#channel.makeServerStreamRequest(
      method.path,
      () => Buffer.alloc(0),
      (bytes) => method.response.decode(bytes).blob,
      {},
      metadata,
      { deadline: Date.now() + 4 * callMsMax },
    );
    await pipeline(blobs, createWriteStream(path));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#channel.close();
    await this.process[Symbol.asyncDispose]();
  }
}
