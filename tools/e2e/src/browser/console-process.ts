import { type ChildProcess, spawn } from 'node:child_process';
import { freePort } from '@quorate/real-etcd';
import { bareEnvironment } from '../programs/bare-environment.ts';
import { inRepository } from '../programs/repository.ts';

/** Runs `quoratectl console` in front of a cluster. */
export class ConsoleProcess implements AsyncDisposable {
  readonly endpoint: string;
  readonly #child: ChildProcess;
  #output = '';

  private constructor(endpoint: string, child: ChildProcess) {
    this.endpoint = endpoint;
    this.#child = child;
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.#output += text;
      });
    }
  }

  /** Resolves once the page is served. If the command ends first, rejects with its output. */
  static async start(
    endpoints: readonly string[],
    flags: readonly string[] = [],
    variables: NodeJS.ProcessEnv = {},
  ): Promise<ConsoleProcess> {
    const address = `127.0.0.1:${await freePort()}`;
    const words = ['console', '--endpoints', endpoints.join(','), '--listen', address, ...flags];
    const child = spawn(inRepository('bin/quoratectl'), words, { env: { ...bareEnvironment(), ...variables } });
    const started = new ConsoleProcess(`http://${address}`, child);
    await new Promise<void>((resolve, reject) => {
      child.once('exit', () => reject(new Error(`quoratectl console ended: ${started.#output}`)));
      child.stdout.on('data', () => resolve());
    });
    return started;
  }

  /** The access code that it asks for. */
  get code(): string {
    return /code: ([0-9a-f]+)/.exec(this.#output)?.[1] ?? '';
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const ended = new Promise((resolve) => this.#child.once('exit', resolve));
    this.#child.kill('SIGTERM');
    await ended;
  }
}
