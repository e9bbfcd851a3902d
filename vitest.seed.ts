// Runs before each test file, and gives fast-check its seed: the same cases on every run, unless QUORATE_SEED names others.
import { readFileSync, realpathSync } from 'node:fs';
import { findPackageJSON } from 'node:module';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';

const seed = Number(process.env.QUORATE_SEED || 1);
if (!Number.isSafeInteger(seed)) throw new Error(`QUORATE_SEED must be an integer, got "${process.env.QUORATE_SEED}"`);

/** The manifest of the fast-check that the test file would import, if its package has one. */
function findFastCheck(): string | undefined {
  try {
    return findPackageJSON('fast-check', expect.getState().testPath);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_MODULE_NOT_FOUND') return undefined;
    throw error;
  }
}

const manifest = findFastCheck();
if (manifest !== undefined) {
  const entry = JSON.parse(readFileSync(manifest, 'utf8')).exports['.'];
  const { configureGlobal } = await import(realpathSync(join(dirname(manifest), entry)));
  configureGlobal({ seed });
}
