import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, mergeConfig } from 'vitest/config';
import shared, { withoutVite } from './vitest.shared.ts';

const root = import.meta.dirname;
const files = globSync(['{packages,apps,tools}/*/src/**/*.test.ts', 'scripts/qualify/*.test.ts'], { cwd: root }).filter(
  (file) => !file.endsWith('.long.test.ts'),
);

/** Vite compiles the console's pages, and replaces modules by mocks or mutants. */
const needsVite = (file: string) =>
  process.env.QUORATE_MUTANT !== undefined ||
  file.startsWith('packages/console/') ||
  /\bvi\.(mock|resetModules)\(/.test(readFileSync(join(root, file), 'utf8'));

function project(name: string, include: string[], more: object) {
  const { test, ...config } = mergeConfig(shared, { test: { ...more, name, isolate: false, maxWorkers: 2 } });
  return { ...config, test: { ...test, include } };
}

const withVite = files.filter(needsVite);
const others = files.filter((file) => !withVite.includes(file));

/**
 * The tests of `npm test`: the short ones of all packages. They share two processes, in which each source is loaded
 * once.
 */
export default defineConfig({
  test: { maxWorkers: 2, projects: [project('node', others, withoutVite), project('vite', withVite, {})] },
});
