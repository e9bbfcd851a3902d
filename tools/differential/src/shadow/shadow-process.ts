import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { MemberProcess } from '@quorate/e2e';

const path = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));

export interface ShadowOptions {
  readonly flags?: readonly string[];
  /** The name of a bug in `planted-bugs.ts`. The command then runs from its sources. */
  readonly bug?: string;
  /** A program that replaces itself with the command. */
  readonly through?: readonly string[];
}

/** The output of `-w json`, with the exit status. */
export interface ShadowResult {
  readonly status: number;
  readonly verdict: string;
  readonly summary: string;
  readonly watchedMs: number;
  readonly entries: number;
  readonly uncoveredEntries: number;
  readonly compactedRevisions: number;
  readonly comparisons: number;
  readonly differences: readonly { what: string; revision: number; key?: string }[];
  readonly unsafeWrites: readonly { kind: string; user: string; key: string; isUnsafeHere: boolean }[];
  readonly gaps: readonly { fromIndex: number; toIndex: number; reason: string }[];
}

/** `quoratectl shadow` beside a member. */
export class ShadowProcess {
  readonly scratch: string;
  readonly child: ChildProcess;
  stderr = '';
  stdout = '';
  readonly #closed: Promise<unknown>;

  constructor(member: MemberProcess, { flags = [], bug, through = [] }: ShadowOptions = {}) {
    this.scratch = `${member.folder}/scratch`;
    const sources = ['--conditions=@quorate/source', '--import', path('planted-bugs.ts')];
    const [program = '', ...words] = [
      ...through,
      ...(bug
        ? [process.execPath, ...sources, path('../../../../apps/ctl/src/main.ts')]
        : [path('../../../../bin/quoratectl')]),
      ...['shadow', `--endpoints=${member.endpoint}`, `--data-dir=${member.dataDir}`, `--scratch-dir=${this.scratch}`],
      ...['--interval=500ms', '--write-out=json', ...flags],
    ];
    const { PATH, NODE_COMPILE_CACHE } = process.env;
    this.child = spawn(program, words, { env: { PATH, NODE_COMPILE_CACHE, PLANTED_BUG: bug } });
    for (const name of ['stdout', 'stderr'] as const) {
      this.child[name]?.setEncoding('utf8').on('data', (text: string) => {
        this[name] += text;
      });
    }
    this.#closed = once(this.child, 'close');
  }

  static async start(member: MemberProcess, options?: ShadowOptions): Promise<ShadowProcess> {
    const shadow = new ShadowProcess(member, options);
    await shadow.says(/Following the log/, 0);
    return shadow;
  }

  /** Waits for a line, by default for a new one. */
  async says(pattern: RegExp, from = this.stderr.length): Promise<void> {
    while (!pattern.test(this.stderr.slice(from))) {
      if (this.child.exitCode !== null) throw new Error(`the shadow ended without saying ${pattern}:\n${this.stderr}`);
      await wait(20);
    }
  }

  /** Waits for the end, after sending a signal if one is given. */
  async result(signal?: NodeJS.Signals): Promise<ShadowResult> {
    if (signal) this.child.kill(signal);
    await this.#closed;
    return { status: this.child.exitCode, ...JSON.parse(this.stdout || '{}') };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.child.kill('SIGKILL');
    await this.#closed;
  }
}
