import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Job } from './parts.ts';

/** How long a part gets to clean up after SIGTERM, in milliseconds. */
const cleanUpMs = 20_000;

/** Linux shares the processors between sessions first, and each part is a session, so that has a priority too. */
const lowerPriority = 'renice -n 10 -p $$ >/dev/null; { echo 10 >/proc/$$/autogroup; } 2>/dev/null || true';

/** How a part ended. */
export interface Result {
  readonly outcome: 'passed' | 'FAILED' | 'INCOMPLETE';
  readonly seconds: number;
  /** Why it failed, and what it left out. */
  readonly notes: readonly string[];
}

/** Where and for how long parts run. */
export interface Setting {
  readonly root: string;
  /** Gets the output of each part, as `NAME.log`. */
  readonly folder: string;
  /** Gets the output too. */
  print(text: string | Buffer): void;
  /** After how many milliseconds a part counts as hung. */
  msMax(part: Job): number;
  /** Stops the running parts. */
  readonly signal: AbortSignal;
}

/** A setting for a command, which ends its parts when it is interrupted. */
export function settingFor(folder: string): Setting {
  const root = join(import.meta.dirname, '../..');
  const interrupt = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => interrupt.abort());
  return {
    root,
    folder: join(root, folder),
    print: (text) => process.stdout.write(text),
    // The first run on a machine also fetches and compiles other programs.
    msMax: ({ minutes }) => (2 * minutes + 20) * 60_000,
    signal: interrupt.signal,
  };
}

/** Runs a part once. */
export async function runPart(part: Job, { root, folder, print, msMax, signal }: Setting): Promise<Result> {
  const logPath = join(folder, `${part.name}.log`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(logPath, '');
  const startMs = performance.now();
  const path = [join(root, 'node_modules/.bin'), process.env.PATH].join(delimiter);
  // These variables choose servers, seeds and cases, which is up to the part.
  const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('QUORATE_')));
  const env = { NODE_COMPILE_CACHE: join(root, 'build/compiled'), ...inherited, PATH: path };
  // In a process group of its own, so that the servers it starts end with it.
  const child = spawn('bash', ['-eo', 'pipefail', '-c', `${part.yields ? lowerPriority : ''}\n${part.command}`], {
    cwd: root,
    env: { ...env, QUORATE_PART: part.name },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
  });
  const outputs = [child.stdout, child.stderr];
  for (const output of outputs) {
    output.on('data', (chunk: Buffer) => {
      appendFileSync(logPath, chunk);
      print(chunk);
    });
  }
  const closed = once(child, 'close');
  const timeout = AbortSignal.timeout(msMax(part));
  const stopped = AbortSignal.any([signal, timeout]);
  let killer: NodeJS.Timeout | undefined;
  const stop = () => {
    signalGroup(child.pid, 'SIGTERM');
    killer ??= setTimeout(() => {
      signalGroup(child.pid, 'SIGKILL');
      // A process that has left the group may hold them open.
      for (const output of outputs) output.destroy();
    }, cleanUpMs);
  };
  stopped.addEventListener('abort', stop);
  const [code, name] = await once(child, 'exit');
  const seconds = (performance.now() - startMs) / 1000;
  const wasStopped = stopped.aborted;
  stopped.removeEventListener('abort', stop);
  stop();
  await closed;
  clearTimeout(killer);

  const text = stripVTControlCharacters(readFileSync(logPath, 'utf8'));
  const notes = [...new Set(text.match(/^(SKIPPED|LEFT OUT): .*/gm))];
  if (!wasStopped && code === 0) return { outcome: notes.length > 0 ? 'INCOMPLETE' : 'passed', seconds, notes };
  const stopReason = timeout.aborted ? `stopped after ${msMax(part) / 60_000} minutes` : 'interrupted';
  return { outcome: 'FAILED', seconds, notes: [wasStopped ? stopReason : `exit status ${code ?? name}`, ...notes] };
}

function signalGroup(leader: number | undefined, name: NodeJS.Signals): void {
  try {
    if (leader !== undefined) process.kill(-leader, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
