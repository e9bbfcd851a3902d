import { type ChildProcessByStdio, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import type { Step } from './go-plan.ts';

/** How a client connects. */
export interface Connection {
  readonly name?: string;
  readonly endpoints: readonly string[];
  readonly user?: string;
  readonly password?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly ca?: string;
}

/** As in `go-client/main.go`. */
export interface GoSetup {
  readonly programs: readonly Connection[];
  readonly root: Connection;
  readonly beginsOnEtcd: boolean;
  readonly endsRevokedWatches: boolean;
  readonly proxy?: { readonly address: string; readonly endpoints: readonly string[] };
  readonly proxyProgram?: string;
  readonly proxyLog?: string;
}

/** Compiles `go-client/`, unless that is up to date, and returns the program's path. */
export function buildGoClient(): string {
  const source = fileURLToPath(new URL('../../go-client', import.meta.url));
  const program = join(source, '../../../build/go-client');
  execFileSync('go', ['build', '-C', source, '-o', program, '.']);
  return program;
}

/** A process in which programs run on etcd's Go client. */
export class GoPrograms implements AsyncDisposable {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string>;
  readonly #closed: Promise<unknown>;

  constructor(program: string, setup: GoSetup) {
    this.#child = spawn(program, { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#closed = once(this.#child, 'close');
    this.#lines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
    // `complete` reports that it has ended.
    this.#child.stdin.on('error', () => {});
    this.#send(setup);
  }

  /** Gives each program more steps. */
  begin(steps: readonly (readonly Step[])[]): void {
    this.#send({ steps });
  }

  /** The same, and resolves with all that each program has seen once they have taken them. */
  async complete(steps: readonly (readonly Step[])[]): Promise<string[][]> {
    this.#send({ steps, waits: true });
    const { value, done } = await this.#lines.next();
    if (done) throw new Error('the Go programs have crashed');
    return (JSON.parse(value) as (string[] | null)[]).map((seen) => seen ?? []);
  }

  restartProxy(): void {
    this.#send({ restartsProxy: true });
  }

  /** From now on, the programs do not ask for previous values that events lack. */
  noteThatEtcdHasLeft(): void {
    this.#send({ etcdHasLeft: true });
  }

  /** The proxy ends with it. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#closed;
  }

  #send(message: object): void {
    this.#child.stdin.write(`${JSON.stringify(message)}\n`);
  }
}
