// Makes the repository itself an npm package, for `npm install` with its git URL: dist/node_modules gets the published
// packages as they are built, with their dependencies, and dist/ a module for each of their public entry points. npm and
// pnpm run this as `prepare`.

import { cpSync, existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import {
  buildPublished,
  ensureInstalled,
  isInstalling,
  publishedFolders,
  publishedPackages,
  root,
} from './workspace.mjs';

const folder = join(root, 'dist');
const packages = join(folder, 'node_modules');
const readManifest = (path) => JSON.parse(readFileSync(join(path, 'package.json'), 'utf8'));

/** Copies a folder without sources and the maps to them, and without files that hide others from npm. */
function copy(from, to) {
  const isWanted = (file) => !/\.map$|(?<!\.d)\.ts$|\/\.(git|npm)ignore$|\/node_modules$/.test(file);
  cpSync(from, to, { recursive: true, filter: isWanted });
}

/** Copies what one of our packages publishes, and the packages of others that it needs. */
function copyPublished({ path, manifest }) {
  const target = join(packages, manifest.name);
  copy(join(path, 'dist'), join(target, 'dist'));
  const { name, version, license, type, publishConfig } = manifest;
  // Without dependencies, because npm would look for ours in the registry.
  const installed = { name, version, license, type, exports: publishConfig.exports };
  writeFileSync(join(target, 'package.json'), JSON.stringify(installed, null, 2));
  copyDependencies(manifest, join(path, 'node_modules'), target);
}

/**
 * Copies a package's dependencies from where pnpm has linked them. npm cannot install them with the package: it unpacks
 * them first, and for `--global` deletes them again when the package itself is built.
 */
function copyDependencies({ dependencies, optionalDependencies }, installed, dependent) {
  for (const name of Object.keys({ ...dependencies, ...optionalDependencies })) {
    if (name.startsWith('@quorate/') || !existsSync(join(installed, name))) continue;
    const from = realpathSync(join(installed, name));
    const manifest = readManifest(from);
    const shared = join(packages, name);
    if (existsSync(shared) && readManifest(shared).version === manifest.version) continue;
    const target = existsSync(shared) ? join(dependent, 'node_modules', name) : shared;
    copy(from, target);
    copyDependencies(manifest, from.slice(0, -name.length), target);
  }
}

/** Writes a module that exports everything that the given ones do, for JavaScript and for TypeScript. */
function writeEntry(path, specifiers) {
  const text = specifiers.map((specifier) => `export * from '${specifier}';\n`).join('');
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  for (const ending of ['.js', '.d.ts']) writeFileSync(join(folder, path + ending), text);
}

/**
 * Repairs `npm install --global` with a git URL. It runs a second npm in the clone, which inherits `--global` and puts a
 * link to the clone where the package belongs. The clone is deleted in the end.
 */
function replaceGlobalLink() {
  const { npm_config_global: isGlobal, npm_config_global_prefix: prefix } = process.env;
  if (isGlobal !== 'true' || prefix === undefined) return;
  const place = join(prefix, 'lib/node_modules/quorate');
  if (!lstatSync(place, { throwIfNoEntry: false })?.isSymbolicLink() || realpathSync(place) !== realpathSync(root))
    return;
  rmSync(place);
  mkdirSync(place);
}

if (!isInstalling()) {
  replaceGlobalLink();
  ensureInstalled(publishedFolders);
  buildPublished();
  rmSync(folder, { recursive: true, force: true });
  for (const published of publishedPackages()) {
    copyPublished(published);
    const { name, internal, publishConfig } = published.manifest;
    for (const entry of internal ? [] : Object.keys(publishConfig.exports ?? {})) {
      writeEntry(posix.join(basename(name), entry), [posix.join(name, entry)]);
    }
  }
  writeEntry('index', ['@quorate/server', '@quorate/client']);
}
