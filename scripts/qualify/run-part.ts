import { spawn, spawnSync } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import type { Part } from './parts.ts';

/** How long a part gets to clean up after SIGTERM, in milliseconds. */
const cleanUpMs = 20_000;

/** How a part ended. */
export interface Result {
  readonly outcome: 'passed' | 'failed' | 'not run';
  readonly seconds: number;
  /** Why it failed or did not run, and what it left out or retried. */
  readonly notes: readonly string[];
}

/** Where and for how long parts run. */
export interface Setting {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  readonly partMsMax: number;
  /** Stops the running part. */
  readonly signal: AbortSignal;
}

/** Runs a part, with its output in a file. */
export async function runPart({ command, needs = [] }: Part, logPath: string, setting: Setting): Promise<Result> {
  const { cwd, env, partMsMax, signal } = setting;
  const missing = needs.filter((name) => spawnSync('sh', ['-c', 'command -v "$0"', name], { env }).status !== 0);
  if (missing.length > 0) return { outcome: 'not run', seconds: 0, notes: [`there is no ${missing.join(', ')}`] };

  const startMs = performance.now();
  const log = openSync(logPath, 'w');
  // In a process group of its own, so that the servers it starts end with it.
  const child = spawn('bash', ['-eo', 'pipefail', '-c', command], {
    cwd,
    env,
    stdio: ['ignore', log, log],
    detached: true,
  });
  closeSync(log);
  const timeout = AbortSignal.timeout(partMsMax);
  const stopped = AbortSignal.any([signal, timeout]);
  let killer: NodeJS.Timeout | undefined;
  const stop = () => {
    signalGroup(child.pid, 'SIGTERM');
    killer = setTimeout(() => signalGroup(child.pid, 'SIGKILL'), cleanUpMs);
  };
  stopped.addEventListener('abort', stop);
  const status = await new Promise((resolve, reject) => {
    child.once('error', reject).once('exit', (code, name) => resolve(code ?? name));
  });
  const isLate = timeout.aborted;
  stopped.removeEventListener('abort', stop);
  clearTimeout(killer);
  signalGroup(child.pid, 'SIGTERM');

  const seconds = Math.round((performance.now() - startMs) / 1000);
  const output = stripVTControlCharacters(readFileSync(logPath, 'utf8'));
  const notes = [...new Set(output.match(/^(SKIPPED|LEFT OUT|RETRIED): .*/gm))];
  if (isLate || status !== 0) {
    const reason = isLate ? `stopped after ${partMsMax / 60_000} minutes` : `exit status ${status}`;
    return { outcome: 'failed', seconds, notes: [reason, ...notes] };
  }
  return { outcome: notes.some((note) => note.startsWith('SKIPPED')) ? 'not run' : 'passed', seconds, notes };
}

function signalGroup(leader: number | undefined, name: NodeJS.Signals): void {
  try {
    if (leader !== undefined) process.kill(-leader, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
