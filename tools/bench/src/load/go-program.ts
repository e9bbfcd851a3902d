import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { LoadError } from './load-result.ts';

/** Compiles one of this package's load generators in Go into `directory`, and returns the program's path. */
export async function buildGoProgram(name: 'cliffs' | 'kubernetes', directory: string): Promise<string> {
  const source = fileURLToPath(new URL(`../../${name}`, import.meta.url));
  const program = join(directory, name);
  await promisify(execFile)('go', ['build', '-C', source, '-o', program, '.']).catch((error: Error) => {
    throw new LoadError(`the load "${name}" needs Go: ${error.message}`);
  });
  return program;
}
