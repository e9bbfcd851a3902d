import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const packages = fileURLToPath(new URL('../../../../packages/', import.meta.url));

/** The names of all coverage marks in the packages, sorted. A name is repeated if several places have it. */
export function marksInSource(): string[] {
  return globSync('*/src/**/*.ts', { cwd: packages })
    .filter((path) => !path.endsWith('.test.ts'))
    .flatMap((path) => [...readFileSync(packages + path, 'utf8').matchAll(/\bmark\('([^']+)'\)/g)])
    .map(([, name = '']) => name)
    .sort();
}
