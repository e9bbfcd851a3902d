import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, rmSync } from 'node:fs';
import { isSea } from 'node:sea';
import { setTimeout as sleep } from 'node:timers/promises';
import { shellWord } from '@quorate/go-text';
import { endBySignal } from '@quorate/node-ports/process';
import { findProgram } from '../terminal/find-program.ts';
import { quorateVersion } from '../version.ts';
import type { MemberFile, MemberFiles } from './member-files.ts';

interface RunningMember extends MemberFile {
  readonly process: ChildProcess;
}

/** How often to ask a starting member whether it is ready, in milliseconds. */
const askMs = 100;

const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * A cluster of processes on this machine. Each member is a process of its own, so that it can be killed, and started
 * again, without the others.
 */
export class LocalCluster {
  readonly #files: MemberFiles;
  readonly #say: (line: string) => void;
  readonly #members: readonly RunningMember[];
  #isReady = false;
  #isStopping = false;
  #hasLostMember = false;

  /** Starts the members. `say` prints a line for the person at the terminal. */
  constructor(files: MemberFiles, say: (line: string) => void) {
    this.#files = files;
    this.#say = say;
    this.#members = files.members.map((file) => ({ ...file, process: startMember(file) }));
  }

  /** Runs until this process is asked to end, and then ends it. A second signal does not wait for the members. */
  async run(): Promise<void> {
    let stoppedBy: NodeJS.Signals | undefined;
    for (const signal of stopSignals) {
      process.on(signal, () => {
        stoppedBy ??= signal;
        this.#stop();
      });
    }
    const ends = this.#members.map((member) => this.#reportEnd(member));
    const ready = await Promise.all(this.#members.map(isReady));
    this.#isReady = ready.every(Boolean) && !this.#isStopping;
    if (this.#isReady) for (const line of this.#facts()) this.#say(line);
    await Promise.all(ends);
    this.#deleteData();
    if (stoppedBy === undefined) process.exit(1);
    endBySignal(stoppedBy, 0);
  }

  #stop(): void {
    for (const { process } of this.#members) process.kill(this.#isStopping ? 'SIGKILL' : 'SIGTERM');
    this.#isStopping = true;
  }

  async #reportEnd({ process, name, path, logPath }: RunningMember): Promise<void> {
    const [code, signal] = await once(process, 'exit');
    if (this.#isStopping) return;
    const reason = signal ?? `status ${code}: ${lastError(logPath)}`;
    if (!this.#isReady) {
      this.#say(`${name} could not start (${reason})`);
      this.#stop();
      return;
    }
    this.#hasLostMember = true;
    this.#say(`${name} has ended (${reason}). To start it again, run in another terminal:`);
    this.#say(`  ${findProgram('quorate')} --config-file ${shellWord(path)}`);
  }

  #facts(): string[] {
    const members = this.#members;
    const urls = members.map(({ clientUrl }) => clientUrl);
    const { folder, isTemporary } = this.#files;
    const facts = [
      ...members.map(({ name, clientUrl, process }) => [name, `${clientUrl} (process ${process.pid})`]),
      ['console', `${urls[0]}/console`],
      ['data', `${folder}${isTemporary ? ' (deleted at the end; --data-dir keeps it)' : ''}`],
      ['try', `${findProgram('quoratectl')} --endpoints=${shellWord(urls.join())} put greeting hello`],
      ['stop', 'Ctrl-C'],
    ];
    const size = members.length === 1 ? '1 member is' : `${members.length} members are`;
    return [
      `quorate ${quorateVersion()}: ${size} ready`,
      ...facts.map(([name = '', text]) => `  ${name.padEnd(9)}${text}`),
    ];
  }

  /** Keeps the data if a member has ended alone, because it may be running again. */
  #deleteData(): void {
    const { folder, isTemporary } = this.#files;
    if (isTemporary && this.#hasLostMember) this.#say(`The data is still in ${folder}.`);
    else if (isTemporary) rmSync(folder, { recursive: true });
  }
}

/** Starts a member in a session of its own. Otherwise, Ctrl-C would reach it both directly and through this process. */
function startMember({ path, logPath }: MemberFile): ChildProcess {
  const program = isSea() ? [] : [...process.execArgv, process.argv[1] ?? ''];
  const log = openSync(logPath, 'a');
  const args = [...program, '--config-file', path];
  const member = spawn(process.execPath, args, { stdio: ['ignore', log, log, 'ipc'], detached: true });
  closeSync(log);
  return member;
}

/** Resolves with whether the member serves clients, or false once it has ended. */
async function isReady({ clientUrl, process }: RunningMember): Promise<boolean> {
  // Until the member itself says that it serves, whatever answers at its address may be another program.
  await Promise.race([once(process, 'message'), once(process, 'exit')]);
  while (process.exitCode === null && process.signalCode === null) {
    const response = await fetch(`${clientUrl}/readyz`).catch(() => undefined);
    if (response?.ok) return true;
    await sleep(askMs);
  }
  return false;
}

/** The error in the last line of a member's log. */
function lastError(logPath: string): string {
  try {
    const { msg, error } = JSON.parse(readFileSync(logPath, 'utf8').trimEnd().split('\n').at(-1) ?? '');
    return error ?? msg;
  } catch {
    return `see ${logPath}`;
  }
}
