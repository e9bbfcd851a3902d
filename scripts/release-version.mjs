// Raises the versions of the packages that the changesets name, and of those that need them, and writes their
// changelogs. Commits nothing.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { publishedPackages, root, run } from './workspace.mjs';

/** Files that name the server's version: the bundled programs read their own from their sources. */
const versioned = [
  'apps/server/src/version.ts',
  'apps/ctl/src/version.ts',
  'deploy/helm/quorate/Chart.yaml',
  'deploy/kubernetes/quorate.yaml',
  'deploy/shadow/kubeadm.yaml',
  'docs/install.md',
  'docs/kubernetes.md',
];

const readVersion = () => JSON.parse(readFileSync(join(root, 'apps/server/package.json'), 'utf8')).version;
const earlier = readVersion();
run('changeset', ['version']);
// Nobody installs an internal package, so nobody looks for its changelog.
for (const { path, manifest } of publishedPackages()) {
  if (manifest.internal) rmSync(join(path, 'CHANGELOG.md'), { force: true });
}
const version = readVersion();
const manifest = join(root, 'package.json');
writeFileSync(manifest, readFileSync(manifest, 'utf8').replace(/("version": )".*"/, `$1"${version}"`));
for (const name of earlier === version ? [] : versioned) {
  const text = readFileSync(join(root, name), 'utf8');
  if (!text.includes(earlier)) throw new Error(`${name} does not name version ${earlier}`);
  writeFileSync(join(root, name), text.replaceAll(earlier, version));
}
