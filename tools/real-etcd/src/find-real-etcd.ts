import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { cacheFolder, fetchOnce } from './fetch-once.ts';
import { type EtcdProgram, type EtcdRelease, type FoundProgram, type ReleaseSources, releases } from './releases.ts';
import { runProgram } from './run-program.ts';
import { buildFromModules } from './sources/build-from-modules.ts';
import { unpackDebianPackages } from './sources/unpack-debian-packages.ts';

const folders = new Map<EtcdRelease, FoundProgram>();

/**
 * Finds one of etcd's own programs: in the user's cache folder, else in `PATH` if the version matches, else by fetching
 * it into the cache folder. Debian's packages take seconds, and compiling Go's modules takes minutes. Prints the reason
 * if the release is not available. Tests that need it pass the result to `runIf`.
 */
export function findRealEtcd(program: EtcdProgram, release: EtcdRelease): FoundProgram {
  const folder = folders.get(release) ?? findFolder(release);
  if (!folders.has(release) && 'missing' in folder) {
    console.warn(`No test runs that needs etcd ${release}, which is missing: ${folder.missing}`);
  }
  folders.set(release, folder);
  if ('missing' in folder) return folder;
  const path = join(folder.path, program);
  return existsSync(path) ? { path } : { missing: `etcd ${release} has no ${program}` };
}

/** The path of one of etcd's own programs. Throws an error that says why it is missing. */
export function realEtcdProgram(program: EtcdProgram, release: EtcdRelease): string {
  const found = findRealEtcd(program, release);
  if ('path' in found) return found.path;
  throw new Error(`${program} of etcd ${release} is needed and missing: ${found.missing}`);
}

function findFolder(release: EtcdRelease): FoundProgram {
  const sources = releases[release];
  const folder = join(cacheFolder(), `etcd-${sources.version}`);
  if (existsSync(folder)) return { path: folder };
  const inPath = (process.env.PATH ?? '')
    .split(delimiter)
    .find((place) => existsSync(join(place, 'etcdctl')) && hasVersion(place, sources));
  if (inPath !== undefined) return { path: inPath };
  return fetchOnce(folder, (staging) => fetchPrograms(staging, sources));
}

function fetchPrograms(staging: string, sources: ReleaseSources): void {
  const reasons: string[] = [];
  for (const fetchFrom of [unpackDebianPackages, buildFromModules]) {
    const reason = fetchFrom(staging, sources);
    if (reason === undefined && hasVersion(staging, sources)) return;
    reasons.push(reason ?? `the fetched programs are not etcd ${sources.version}`);
  }
  throw new Error(reasons.join('; '));
}

/** Whether a folder has a server of the wanted version. */
function hasVersion(folder: string, { version }: ReleaseSources): boolean {
  const program = join(folder, 'etcd');
  if (!existsSync(program)) return false;
  const found = /^etcd Version: (\S+)/.exec(runProgram(program, ['--version']).stdout)?.[1];
  return `${found}.`.startsWith(`${version}.`);
}
