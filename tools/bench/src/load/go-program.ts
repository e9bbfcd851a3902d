import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { removeAtEnd } from '../process/clean-up.ts';
import { runProcess } from '../process/run-process.ts';
import { LoadError } from './load-result.ts';

/**
 * Compiles one of this package's load generators in Go, and returns its figures. It starts its own members, with their
 * data in a temporary folder below `parent`.
 */
export async function runGoProgram<Figures>(
  name: 'cliffs' | 'kubernetes',
  server: string,
  parent: string,
  flags: readonly string[],
): Promise<Figures> {
  const directory = mkdtempSync(join(parent, `quorate-bench-${name}-`));
  const remove = removeAtEnd(directory);
  try {
    const source = fileURLToPath(new URL(`../../${name}`, import.meta.url));
    const [program, data, json] = [resolve(directory, name), join(directory, 'data'), join(directory, 'figures.json')];
    await promisify(execFile)('go', ['build', '-C', source, '-o', program, '.']).catch((error: Error) => {
      throw new LoadError(`the load "${name}" needs Go: ${error.message}`);
    });
    const files = [`-bin=${resolve(server)}`, `-dir=${data}`, `-json=${json}`];
    const { status, stdout, stderr } = await runProcess(program, [...files, ...flags]);
    if (status !== 0) throw new LoadError(`the load "${name}" failed on ${server}:\n${stdout}${stderr}`);
    return JSON.parse(readFileSync(json, 'utf8')) as Figures;
  } finally {
    remove();
  }
}
