// Installs and builds the workspace when needed. It runs on the machine's Node, before the pinned one
// is available, so it is plain JavaScript that uses only Node's built-in modules.
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { commitOf, stampCommit } from './commit.mjs';

export const root = dirname(dirname(fileURLToPath(import.meta.url)));
const stampFolder = join(root, 'node_modules', '.quorate');
const memberFolders = ['packages', 'apps', 'tools'];
/** Contain everything that is published, and nothing that only tests need. */
export const publishedFolders = ['packages', 'apps'];
/** Set while this file installs, because pnpm then runs the root's `prepare`, which would install again. */
const installingVariable = 'QUORATE_INSTALLING';
// Not in the root's manifest: pnpm would insist on that version when it installs from git.
const { packageManager: pnpmPackage } = JSON.parse(readFileSync(join(root, 'scripts/package.json'), 'utf8'));

/**
 * The environment for every script: the pinned Node comes first in PATH, telemetry is off, and npm's settings, apart
 * from the registry, are removed.
 */
export function scriptEnvironment() {
  const env = { ...process.env, DO_NOT_TRACK: '1' };
  for (const name of Object.keys(env)) {
    if (name.startsWith('npm_config_') && name !== 'npm_config_registry') delete env[name];
  }
  env.PATH = [join(root, 'node_modules', '.bin'), process.env.PATH].join(delimiter);
  return env;
}

/** Runs a program in the root folder, passes its output through, and returns its exit status. */
export function tryRun(program, args) {
  const result = spawnSync(program, args, { cwd: root, stdio: 'inherit', env: scriptEnvironment() });
  if (result.error) throw result.error;
  return result.status ?? 1;
}

/** Like `tryRun`, but other programs can run meanwhile. */
export async function start(program, args) {
  const [status] = await once(spawn(program, args, { cwd: root, stdio: 'inherit', env: scriptEnvironment() }), 'exit');
  return status ?? 1;
}

/** Like `tryRun`, but exits with the program's status if it fails. */
export function run(program, args) {
  const status = tryRun(program, args);
  if (status !== 0) process.exit(status);
}

/** Returns a program's output. If it fails, prints all of that to standard error and exits. */
function quietly(program, args) {
  const result = spawnSync(program, args, {
    cwd: root,
    // TypeScript's compiler is a Go program, which is faster if it collects garbage less often.
    env: { ...scriptEnvironment(), GOGC: '400', [installingVariable]: '1' },
    encoding: 'utf8',
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  if (result.error) throw result.error;
  if (result.status === 0) return result.stdout;
  process.stderr.write(result.stdout + result.stderr);
  process.exit(result.status ?? 1);
}

function quietPnpm(what, args) {
  console.error(`quorate: ${what}`);
  quietly('npx', ['-y', pnpmPackage, ...args]);
}

/**
 * Runs pnpm, passes its output through, and returns its exit status. npx provides pnpm, so it need not be installed.
 */
export function tryPnpm(args) {
  return tryRun('npx', ['-y', pnpmPackage, ...args]);
}

function readStamp(name) {
  const path = join(stampFolder, name);
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

function setStamp(name, value) {
  mkdirSync(stampFolder, { recursive: true });
  writeFileSync(join(stampFolder, name), value);
}

function packageFolders(folders = memberFolders) {
  return folders
    .filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) => readdirSync(join(root, folder)).map((name) => join(root, folder, name)))
    .filter((folder) => existsSync(join(folder, 'package.json')));
}

/** The packages that are on npm or will be: each one's folder and manifest. */
export function publishedPackages() {
  return packageFolders()
    .map((path) => ({ path, manifest: JSON.parse(readFileSync(join(path, 'package.json'), 'utf8')) }))
    .filter(({ manifest }) => manifest.private !== true);
}

function installFingerprint() {
  const hash = createHash('sha256');
  const manifests = [...packageFolders(), join(root, 'scripts')].map((folder) => join(folder, 'package.json'));
  for (const file of [join(root, 'package.json'), join(root, 'pnpm-lock.yaml'), ...manifests]) {
    hash.update(file).update(readFileSync(file));
  }
  return hash.digest('hex');
}

/** Whether this process runs within `ensureInstalled` of another. */
export function isInstalling() {
  return process.env[installingVariable] !== undefined;
}

/** Installs the locked dependencies unless the manifests are unchanged since the last installation. */
export function ensureInstalled(folders = memberFolders) {
  const fingerprint = installFingerprint();
  const [installed, where = ''] = (readStamp('installed') ?? '').split(' ');
  if (installed === fingerprint && folders.every((folder) => where.split(',').includes(folder))) return;
  const chosen = folders === memberFolders ? [] : ['quorate', ...folders.map((folder) => `./${folder}/*`)];
  const filters = chosen.map((name) => `--filter=${name}`);
  quietPnpm('installing the locked dependencies', ['install', '--frozen-lockfile', ...filters]);
  setStamp('installed', `${fingerprint} ${folders}`);
}

/** Builds what is out of date, and tells the server its commit. */
export function ensureBuilt() {
  const { tasks } = JSON.parse(quietly('turbo', ['run', 'build', '--dry=json']));
  const builds = tasks.filter(({ command }) => command !== '<NONEXISTENT>');
  const hashes = builds.map(({ hash }) => hash).join('\n');
  // Even with nothing to build, turbo would undo the commit's mark, in files from which a member may be starting.
  if (readStamp('built') !== hashes || !builds.every(({ directory }) => existsSync(join(root, directory, 'dist')))) {
    console.error('quorate: building');
    setStamp('built', '');
    quietly('turbo', ['run', 'build', '--output-logs=errors-only']);
    setStamp('built', hashes);
  }
  stampCommit(join(root, 'apps/server/dist'), commitOf(root));
}

/** The same for an installation from git, which has no tools besides pnpm, and nothing in a cache. */
export function buildPublished() {
  quietPnpm('building', [...publishedFolders.map((folder) => `--filter=./${folder}/*`), 'run', 'build']);
  stampCommit(join(root, 'apps/server/dist'), commitOf(root));
}
