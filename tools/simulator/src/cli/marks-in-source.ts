import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../../../', import.meta.url));

/**
 * The names of all coverage marks in the packages and the simulator, sorted, and those of the SDK's workload if it
 * runs. A name is repeated if several places have it.
 */
export function marksInSource(withSdk = true): string[] {
  const own = ['checks', 'cluster', ...(withSdk ? ['applications'] : [])].map(
    (folder) => `tools/simulator/src/${folder}/*.ts`,
  );
  return globSync(['packages/*/src/**/*.ts', ...own], { cwd: root })
    .filter((path) => !path.endsWith('.test.ts'))
    .flatMap((path) => [...readFileSync(root + path, 'utf8').matchAll(/\bmark\('([^']+)'\)/g)])
    .map(([, name = '']) => name)
    .sort();
}
