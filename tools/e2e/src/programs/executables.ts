import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fetchOnce } from '@quorate/real-etcd';
import { inRepository } from './repository.ts';

const parent = inRepository('build/tested-executables');

/**
 * The folder with the single file and its links, which all tests of one build share and must not change. The file
 * `other` was there before them.
 */
export function builtExecutables(): string {
  const parts = readdirSync(inRepository('scripts/executable')).map((name) => `scripts/executable/${name}`);
  const scripts = ['scripts/executables.mjs', 'scripts/light-http.mjs', ...parts];
  // What `npm run build` has built from, and the commit.
  const inputs = ['node_modules/.quorate/built', 'apps/server/dist/version.js', ...scripts];
  const hash = createHash('sha256');
  for (const path of inputs) hash.update(readFileSync(inRepository(path)));
  const name = hash.digest('hex').slice(0, 16);
  for (const older of existsSync(parent) ? readdirSync(parent) : []) {
    if (!older.startsWith(name)) rmSync(join(parent, older), { recursive: true, force: true });
  }
  const built = fetchOnce(join(parent, name), (staging) => {
    writeFileSync(join(staging, 'other'), '');
    execFileSync(process.execPath, [inRepository('scripts/executables.mjs'), '--output', staging], { stdio: 'pipe' });
  });
  if ('missing' in built) throw new Error(built.missing);
  return built.path;
}
