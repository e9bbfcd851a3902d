import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Edit } from './mutant.ts';

const repository = resolve(import.meta.dirname, '../../../..');

/** The text to load in place of each file, by its absolute path. */
export type Sources = Readonly<Record<string, string>>;

/** How a command ended with a planted bug, and what it printed. */
export interface Trial {
  readonly outcome: 'killed' | 'timed out' | 'SURVIVED' | 'NOT LOADED';
  readonly output: string;
}

/** The sources after the edits. Throws unless each edit finds its text exactly once. */
export function sourcesWith(edits: readonly Edit[]): Sources {
  const sources: Record<string, string> = {};
  for (const { file, find, replace } of edits) {
    const path = resolve(repository, file);
    const parts = (sources[path] ?? readFileSync(path, 'utf8')).split(find);
    if (parts.length !== 2) throw new Error(`${file} has this text ${parts.length - 1} times, not once: ${find}`);
    sources[path] = parts.join(replace);
  }
  return sources;
}

/** The variables with which Node and vitest load `sources`. They create the file `loadedPath` when they do. */
export function plant(sources: Sources, loadedPath?: string): Record<string, string> {
  return {
    QUORATE_MUTANT: JSON.stringify({ sources, loadedPath }),
    NODE_OPTIONS: `--import=${new URL('load-mutant.ts', import.meta.url)}`,
  };
}

/** Runs a shell command with `sources`, in a process group of its own, so that a mutant that hangs leaves nothing. */
export async function runPlanted(command: string, sources: Sources, timeoutMs: number): Promise<Trial> {
  const folder = mkdtempSync(join(tmpdir(), 'mutant-'));
  const [loadedPath, outputPath] = [join(folder, 'loaded'), join(folder, 'output')];
  const env = { ...process.env, ...plant(sources, loadedPath) };
  const output = openSync(outputPath, 'a');
  const child = spawn(command, {
    shell: true,
    detached: true,
    cwd: repository,
    env,
    stdio: ['ignore', output, output],
  });
  closeSync(output);
  const end = () => {
    process.off('exit', end);
    try {
      if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    } catch {
      // All its processes have ended.
    }
    rmSync(folder, { recursive: true, force: true });
  };
  process.on('exit', end);
  try {
    const outcome = await once(child, 'exit', { signal: AbortSignal.timeout(Math.ceil(timeoutMs)) }).then(
      ([code]) => (code === 0 ? 'SURVIVED' : 'killed'),
      () => 'timed out' as const,
    );
    const isLoaded = Object.keys(sources).length === 0 || existsSync(loadedPath);
    return { outcome: isLoaded ? outcome : 'NOT LOADED', output: readFileSync(outputPath, 'utf8') };
  } finally {
    end();
  }
}

// A signal to this process does not reach those groups.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
