import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { onEnd } from './clean-up.ts';
import { sampleProcess } from './proc-sample.ts';

/**
 * How often to sample the processor time of a running load. At the end of the load, the last sample is no older than
 * this.
 */
const sampleIntervalMs = 50;

/** What a member needs to store backups in S3. */
export const credentials = Object.fromEntries(Object.entries(process.env).filter(([name]) => name.startsWith('AWS_')));

/** Starts a child process that is killed when this process ends. */
export function startProcess(program: string, args: readonly string[], options: ProcessOptions = {}): ChildProcess {
  const [command, ...rest] =
    options.cpus === undefined ? [program, ...args] : ['taskset', '-c', options.cpus, program, ...args];
  const child = spawn(command as string, rest, {
    stdio: ['pipe', 'pipe', 'pipe'],
    env: { PATH: process.env.PATH ?? '', ...credentials },
  });
  const forget = onEnd(() => child.kill('SIGKILL'));
  child.once('exit', forget);
  return child;
}

export interface ProcessOptions {
  /** The processors it may use, in `taskset -c`'s format. Defaults to all. */
  readonly cpus?: string | undefined;
}

/** The output and resource use of a finished process. */
export interface ProcessOutcome {
  readonly stdout: string;
  readonly stderr: string;
  readonly status: number | null;
  /** Processor seconds used. May miss up to one sampling interval. */
  readonly cpuSeconds: number;
  /** Seconds from start to end. */
  readonly wallSeconds: number;
}

/** Runs a program to completion. Throws if it cannot be started, but not if it fails. */
export async function runProcess(
  program: string,
  args: readonly string[],
  options: ProcessOptions = {},
): Promise<ProcessOutcome> {
  const startedMs = performance.now();
  const child = startProcess(program, args, options);
  const stdout = gather(child.stdout);
  const stderr = gather(child.stderr);
  let cpuSeconds = 0;
  const sampling = setInterval(() => {
    if (child.pid !== undefined && child.exitCode === null) cpuSeconds = Math.max(cpuSeconds, cpuSecondsOf(child.pid));
  }, sampleIntervalMs);
  try {
    const [status] = (await once(child, 'close')) as [number | null];
    const wallSeconds = (performance.now() - startedMs) / 1000;
    return { stdout: stdout(), stderr: stderr(), status, cpuSeconds, wallSeconds };
  } finally {
    clearInterval(sampling);
  }
}

function cpuSecondsOf(pid: number): number {
  try {
    return sampleProcess(pid).cpuSeconds;
  } catch {
    // The process has just ended, and its exit event is about to arrive.
    return 0;
  }
}

function gather(stream: NodeJS.ReadableStream | null): () => string {
  let text = '';
  stream?.setEncoding('utf8');
  stream?.on('data', (part: string) => {
    text += part;
  });
  return () => text;
}
