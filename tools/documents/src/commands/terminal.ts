import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** A command has failed if it neither ends nor becomes ready within this time. */
const commandMsMax = 180_000;

/** The message a member prints once it serves clients. */
const memberIsReady = 'ready to serve client requests';

/** The result of a command: either it ended with a status, or it is ready and still running. */
export interface Outcome {
  readonly output: string;
  readonly status: number | 'runs on';
}

/**
 * Acts as a reader at a terminal: runs commands one after the other in a folder, and keeps exported variables. A
 * command that keeps running occupies its terminal, so the reader continues in another one.
 */
export class Terminal {
  readonly #folder: string;
  readonly #environment: NodeJS.ProcessEnv;
  /** Commands that are still running. */
  readonly #running = new Set<ChildProcess>();

  /** The first command runs in `folder`, and `environment` is the initial environment of the shell. */
  constructor(folder: string, environment: NodeJS.ProcessEnv) {
    this.#folder = folder;
    this.#environment = environment;
  }

  /** Runs a command until it ends, or until it prints `until` and keeps running. */
  async run(command: string, until = memberIsReady): Promise<Outcome> {
    const state = join(this.#environment.HOME ?? this.#folder, '.terminal');
    const script = [
      'exec 2>&1; set -a',
      existsSync(state) ? `. ${state}` : '',
      command,
      `status=$?; { export -p; printf 'cd %q\\n' "$PWD"; } > ${state}.$$; mv ${state}.$$ ${state}; exit $status`,
    ].join('\n');
    const child = spawn('bash', ['-c', script], {
      cwd: this.#folder,
      env: this.#environment,
      stdio: ['ignore', 'pipe', 'inherit'],
      detached: true,
    });
    this.#running.add(child);
    let output = '';
    const ready = new Promise<'runs on'>((resolve) => {
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        output += text;
        if (output.includes(until)) resolve('runs on');
      });
    });
    // A process started with `&` keeps the pipe open, so wait for its output, not for the pipe to close.
    const closed = once(child, 'close').then(() => {
      this.#running.delete(child);
      return child.exitCode ?? 1;
    });
    const late = new Promise<number>((resolve) => {
      setTimeout(() => {
        output += `\nneither ended nor printed ${JSON.stringify(until)} within ${commandMsMax / 1000} s`;
        resolve(1);
      }, commandMsMax).unref();
    });
    const status = await Promise.race([closed, ready, late]);
    return { output, status };
  }

  /** Stops everything that is still running. */
  async pressCtrlC(): Promise<void> {
    await Promise.all(
      [...this.#running].map(async (child) => {
        const closed = once(child, 'close');
        // Group 0 would be this one.
        if (child.pid !== undefined) process.kill(-child.pid, 'SIGTERM');
        await closed;
      }),
    );
  }
}
