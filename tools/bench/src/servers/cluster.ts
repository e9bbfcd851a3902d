import { mkdtempSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { StatusRequest, services } from '@quorate/protocol';
import { Cluster as MemberCluster } from '../../../e2e/src/process/cluster.ts';
import { MemberProcess } from '../../../e2e/src/process/member-process.ts';
import { LoadError } from '../load/load-result.ts';
import { removeAtEnd } from '../process/clean-up.ts';
import { type ProcSample, sampleProcesses } from '../process/proc-sample.ts';
import { credentials } from '../process/run-process.ts';
import { CallError, type ClientUrl, callOnce } from './etcd-call.ts';
import type { ServerProgram } from './server-program.ts';

/** A single member elects itself in about a second, but takes longer on a busy machine. */
const readyTimeoutMs = 30_000;

/** How long a server may take to shut down after SIGTERM before it is killed. */
const stopTimeoutMs = 5_000;

/** Enough for the history of every load, so that no run fails with "database space exceeded". */
const quotaBytes = 8 * 1024 ** 3;

export interface ClusterOptions {
  readonly members: number;
  readonly tls: boolean;
  readonly cpus: string | undefined;
  /** Where the data directories are created. */
  readonly directory: string;
  /** The first port. Each member uses two. */
  readonly firstPort: number;
}

interface Leader {
  readonly endpoint: ClientUrl;
  readonly term: number;
}

/** One or more servers, started on empty data directories. Each is a separate process on loopback ports. */
export class Cluster {
  readonly program: ServerProgram;
  readonly #members: readonly MemberProcess[];
  readonly #removeDirectory: () => void;

  private constructor(program: ServerProgram, members: readonly MemberProcess[], removeDirectory: () => void) {
    this.program = program;
    this.#members = members;
    this.#removeDirectory = removeDirectory;
  }

  /** Starts the members and waits until they all know the leader. */
  static async start(program: ServerProgram, options: ClusterOptions): Promise<Cluster> {
    const directory = mkdtempSync(resolve(options.directory, `quorate-bench-${program.side}-`));
    const removeDirectory = removeAtEnd(directory);
    const members = await Promise.all(
      Array.from({ length: options.members }, (_, index) => prepareMember(program, directory, options, index)),
    );
    await MemberCluster.of(members, () => leaderOf(members, readyTimeoutMs));
    return new Cluster(program, members, removeDirectory);
  }

  /** The client endpoints of the running members. */
  get endpoints(): ClientUrl[] {
    return this.#members.filter(({ isRunning }) => isRunning).map(({ endpoint }) => endpoint as ClientUrl);
  }

  get pids(): number[] {
    return this.#members.filter(({ isRunning }) => isRunning).map(({ pid }) => pid);
  }

  /** The total resources that the running members have used so far. */
  sample(): ProcSample {
    return sampleProcesses(this.pids);
  }

  /** The leader's endpoint, once all running members agree on it. */
  async leader(timeoutMs: number): Promise<ClientUrl> {
    const running = this.#members.filter(({ isRunning }) => isRunning);
    return (await leaderOf(running, timeoutMs)).endpoint;
  }

  /** Kills one member with SIGKILL. */
  async kill(endpoint: ClientUrl): Promise<void> {
    const member = this.#members.find((candidate) => candidate.endpoint === endpoint);
    if (member === undefined) throw new Error(`no member listens on ${endpoint}`);
    await member.stop('SIGKILL');
  }

  /** Stops all members and restarts them on their data. Returns once the processes have been started. */
  async restart(): Promise<void> {
    await Promise.all(this.#members.map(stopMember));
    for (const member of this.#members) member.restart();
  }

  /** Stops the members and deletes their data. */
  async stop(): Promise<void> {
    await Promise.all(this.#members.map(stopMember));
    await Promise.all(this.#members.map((member) => member[Symbol.asyncDispose]()));
    this.#removeDirectory();
  }
}

/** The leader, once all these members agree on it. Throws a `LoadError` if one has ended, or after `timeoutMs`. */
export async function leaderOf(members: readonly MemberProcess[], timeoutMs: number): Promise<Leader> {
  const untilMs = performance.now() + timeoutMs;
  const statusOf = async ({ endpoint }: MemberProcess) => ({
    endpoint: endpoint as ClientUrl,
    ...(await callOnce(endpoint as ClientUrl, services['etcdserverpb.Maintenance'].Status, StatusRequest.create())),
  });
  let problem = '';
  for (; performance.now() < untilMs && members.every(({ isRunning }) => isRunning); await sleep(20)) {
    try {
      const statuses = await Promise.all(members.map(statusOf));
      const found = statuses.find(({ header, leader }) => header?.memberId === leader);
      if (found && statuses.every(({ leader }) => leader === found.leader)) {
        return { endpoint: found.endpoint, term: Number(found.raftTerm) };
      }
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      problem = `: ${error.message}`;
    }
  }
  throw new LoadError(`the members have no leader${problem}\n${members.map(({ log }) => log.tail()).join('\n')}`);
}

/** Both programs take the same flags. */
function prepareMember({ program }: ServerProgram, directory: string, options: ClusterOptions, index: number) {
  const { cpus, tls, firstPort } = options;
  const flags = [
    `--data-dir=${join(directory, `m${index}`)}`,
    `--quota-backend-bytes=${quotaBytes}`,
    '--log-level=error',
  ];
  return MemberProcess.prepare({
    name: `m${index}`,
    program: cpus === undefined ? [program] : ['taskset', '-c', cpus, program],
    workingDirectory: process.cwd(),
    environment: credentials as Record<string, string>,
    ports: [firstPort + 2 * index, firstPort + 2 * index + 1],
    scheme: tls ? 'https' : 'http',
    flags: tls ? [...flags, '--auto-tls'] : flags,
  });
}

async function stopMember(member: MemberProcess): Promise<void> {
  const killing = setTimeout(() => member.signal('SIGKILL'), stopTimeoutMs);
  await member.stop().finally(() => clearTimeout(killing));
}
