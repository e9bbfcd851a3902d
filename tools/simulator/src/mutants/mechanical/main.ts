import { spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { type Mutation, mutationsOf } from './mutations-of.ts';

const usage = `Usage: npm run mutate -- --test COMMAND [--count 20] [--seed 1] [--only ID]... FILE...

Draws small random changes to the files, and runs the shell command with each. The command should fail. It must run the
sources, with vitest or with \`node --conditions=@quorate/source\`. The files themselves are not changed, and tests among
them are left out. Exits with 1 if a mutant survives.`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    test: { type: 'string' },
    count: { type: 'string', default: '20' },
    seed: { type: 'string', default: '1' },
    only: { type: 'string', multiple: true },
  },
});
const { test: command, count, seed, only } = values;
const files = new Set(only?.map((id) => id.replace(/:\d+:\d+:[a-z-]+$/, '')) ?? positionals);
if (command === undefined || files.size === 0) {
  console.error(usage);
  process.exit(2);
}

type Outcome = 'killed' | 'timed out' | 'SURVIVED' | 'NOT LOADED';

/** Runs the command in a process group of its own, so that nothing of a mutant that hangs is left. */
async function run(shellCommand: string, mutation: Mutation | undefined, timeoutMs: number): Promise<Outcome> {
  const folder = mkdtempSync(join(tmpdir(), 'mutant-'));
  const loadedPath = join(folder, 'loaded');
  const env = { ...process.env };
  if (mutation) {
    const original = readFileSync(mutation.file, 'utf8');
    const source = original.slice(0, mutation.start) + mutation.replacement + original.slice(mutation.end);
    env.QUORATE_MUTANT = JSON.stringify({ path: resolve(mutation.file), source, loadedPath });
    env.NODE_OPTIONS = `${env.NODE_OPTIONS ?? ''} --import=${import.meta.resolve('./load-mutant.ts')}`;
  }
  const child = spawn(shellCommand, { shell: true, detached: true, env, stdio: mutation ? 'ignore' : 'inherit' });
  const end = () => {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    } catch {
      // All its processes have ended.
    }
    rmSync(folder, { recursive: true, force: true });
  };
  process.once('exit', end);
  const exit = once(child, 'exit', { signal: AbortSignal.timeout(Math.ceil(timeoutMs)) });
  const outcome = await exit.then(
    ([code]): Outcome => (code === 0 ? 'SURVIVED' : 'killed'),
    (): Outcome => 'timed out',
  );
  const isLoaded = mutation === undefined || existsSync(loadedPath);
  process.off('exit', end);
  end();
  return isLoaded ? outcome : 'NOT LOADED';
}

for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));

const all = [...files]
  .filter((file) => !/\.test\.ts$|\/(testdata|bench)\//.test(file))
  .flatMap((file) => mutationsOf(file, readFileSync(file, 'utf8')));
const rankOf = ({ id }: Mutation) => hash('sha256', `${seed} ${id}`);
const drawn = only
  ? all.filter(({ id }) => only.includes(id))
  : all.toSorted((a, b) => rankOf(a).localeCompare(rankOf(b))).slice(0, Number(count));
if (drawn.length < (only?.length ?? 1)) throw new Error('there is no such mutant in these files');

const startedMs = performance.now();
if ((await run(command, undefined, 3_600_000)) !== 'SURVIVED') throw new Error('the command fails without a mutant');
// A busy machine must not make a survivor look as if it hung.
const timeoutMs = 4 * (performance.now() - startedMs) + 10_000;

let detected = 0;
for (const mutation of drawn) {
  const outcome = await run(command, mutation, timeoutMs);
  if (outcome === 'killed' || outcome === 'timed out') detected++;
  const { id, file, start, end, replacement } = mutation;
  const change = `${readFileSync(file, 'utf8').slice(start, end)}  →  ${replacement}`;
  console.log(`${outcome.padEnd(10)} ${id}  ${change.replace(/\s*\n\s*/g, ' ').slice(0, 160)}`);
}
console.log(`${detected} of ${drawn.length} mutants detected, drawn from ${all.length}`);
process.exitCode = detected === drawn.length ? 0 : 1;
