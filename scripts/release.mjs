// Builds everything in a release into build/release: the npm packages, the executables with their checksums and the
// release notes. The site goes into site/. `publish.mjs` publishes them.

import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { publishedPackages, root, run, tryPnpm } from './workspace.mjs';

// It takes no arguments, and must not seem to.
parseArgs();

const folder = join(root, 'build/release');
const files = (ending) => readdirSync(folder).filter((name) => name.endsWith(ending));
const packages = publishedPackages();
const { version } = packages.find(({ manifest }) => manifest.name === '@quorate/server').manifest;

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });

const filters = packages.flatMap(({ path }) => ['--filter', path]);
if (tryPnpm(['--recursive', '--no-sort', ...filters, 'pack', '--pack-destination', folder]) !== 0) process.exit(1);

for (const arch of ['x64', 'arm64']) {
  run('node', ['scripts/executables.mjs', '--arch', arch]);
  const archive = join(folder, `quorate-${version}-linux-${arch}.tar.gz`);
  run('tar', ['--create', '--gzip', '--file', archive, '--directory', join(root, 'build'), `quorate-linux-${arch}`]);
}
const checksum = (name) =>
  createHash('sha256')
    .update(readFileSync(join(folder, name)))
    .digest('hex');
const sums = files('.tar.gz').map((name) => `${checksum(name)}  ${name}\n`);
writeFileSync(join(folder, 'SHA256SUMS'), sums.join(''));

const changelog = readFileSync(join(root, 'apps/server/CHANGELOG.md'), 'utf8');
const [, notes = ''] = /^## .*?\n(.*?)(?=^## |$(?![\s\S]))/ms.exec(changelog) ?? [];
writeFileSync(join(folder, 'notes.md'), notes.trimStart());

run('node', ['--conditions=@quorate/source', 'tools/documents/src/site/main.ts']);
console.log(`build/release has ${files('.tgz').length} packages and ${files('.tar.gz').length} executables.`);
