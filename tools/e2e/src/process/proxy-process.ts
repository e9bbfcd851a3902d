import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { freePort } from '@quorate/real-etcd';
import { bareEnvironment } from '../programs/bare-environment.ts';
import { inRepository } from '../programs/repository.ts';
import { LogCollector } from './log-collector.ts';

/** A proxy starts within a second, but can take many times longer on a busy machine. */
const readyMsMax = 60_000;

const running = new Set<ChildProcess>();
process.on('exit', () => {
  for (const child of running) child.kill('SIGKILL');
});

/** How to start a proxy. */
export interface ProxyOptions {
  readonly scheme?: 'http' | 'https';
  /** The port to listen on; by default, a free one. */
  readonly port?: number;
  /** A command that starts the program, to change its view of the machine. */
  readonly through?: readonly string[];
  /** The program to use in place of ours, such as etcd. */
  readonly program?: string;
}

/** Runs `quorate gateway` or `quorate grpc-proxy` in its own process, on a loopback port. */
export class ProxyProcess implements AsyncDisposable {
  readonly port: number;
  readonly endpoint: string;
  readonly log = new LogCollector();
  readonly #child: ChildProcess;

  private constructor(port: number, words: readonly string[], options: ProxyOptions) {
    const { scheme = 'http', through = [] } = options;
    this.port = port;
    this.endpoint = `${scheme}://127.0.0.1:${port}`;
    const [program = '', ...args] = [...through, options.program ?? inRepository('bin/quorate'), ...words];
    const child = spawn(program, args, { env: bareEnvironment(), stdio: ['ignore', 'ignore', 'pipe'] });
    child.stderr.setEncoding('utf8').on('data', (text) => this.log.append(text));
    running.add(child);
    child.once('exit', () => running.delete(child));
    this.#child = child;
  }

  /** Starts a proxy and waits until it accepts connections. If it ends first, rejects with its output. */
  static async start(
    kind: 'gateway' | 'grpc-proxy',
    flags: readonly string[],
    options: ProxyOptions = {},
  ): Promise<ProxyProcess> {
    const port = options.port ?? (await freePort());
    const proxy = new ProxyProcess(port, [kind, 'start', `--listen-addr=127.0.0.1:${port}`, ...flags], options);
    const ready = kind === 'gateway' ? 'ready to proxy client requests' : 'started gRPC proxy';
    const ended = once(proxy.#child, 'close').then(() => {
      throw new Error(`the proxy ended:\n${proxy.log.tail()}`);
    });
    await Promise.race([proxy.log.waitFor(ready, readyMsMax), ended]);
    return proxy;
  }

  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const exited = once(this.#child, 'exit');
    this.#child.kill(signal);
    await exited;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }
}
