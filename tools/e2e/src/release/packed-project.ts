import { execFile, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { inRepository } from '../programs/repository.ts';
import { EmptyProject } from './empty-project.ts';

/** How long packing may take, in milliseconds. */
const packMsMax = 300_000;

/** A project in which npm has installed the packages as they would be released. */
export class PackedProject extends EmptyProject {
  /** The packages' tarballs by name, as npm takes them for dependencies. */
  tarballs: Readonly<Record<string, string>> = {};

  /**
   * Packs all published packages, and installs the tarballs with npm, together with the given third-party packages. The
   * release workflow names a folder with the tarballs that it is about to publish, in `QUORATE_PACKAGES`.
   */
  static async create(others: Readonly<Record<string, string>> = {}): Promise<PackedProject> {
    const project = new PackedProject();
    const given = process.env.QUORATE_PACKAGES;
    project.tarballs = given ? packedIn(given) : await pack(project.path());
    const dependencies = { ...project.tarballs, ...others };
    project.write(
      'package.json',
      JSON.stringify({ name: 'empty', private: true, dependencies, overrides: project.tarballs }),
    );
    await project.npmInstall();
    return project;
  }
}

function packedIn(folder: string): Record<string, string> {
  const nameOf = (file: string) => `@quorate/${/^quorate-(.*?)-\d+\.\d+\./.exec(file)?.[1]}`;
  const files = readdirSync(folder).filter((file) => file.endsWith('.tgz'));
  return Object.fromEntries(files.map((file) => [nameOf(file), `file:${resolve(folder, file)}`]));
}

/** Packs all published packages into a folder. */
async function pack(folder: string): Promise<Record<string, string>> {
  const [pnpm, first] = pnpmCommand();
  const filters = publishedPackages().flatMap((name) => ['--filter', name]);
  const args = ['--recursive', '--no-sort', ...filters, 'pack', '--json', '--pack-destination', folder];
  const { stdout } = await promisify(execFile)(pnpm, [...first, ...args], {
    cwd: inRepository('.'),
    timeout: packMsMax,
    maxBuffer: 64 * 2 ** 20,
  });
  const packed: { name: string; filename: string }[] = JSON.parse(stdout.slice(stdout.indexOf('[')));
  return Object.fromEntries(packed.map(({ name, filename }) => [name, `file:${filename}`]));
}

/** The names of all published packages. */
function publishedPackages(): string[] {
  return ['packages', 'apps']
    .flatMap((folder) =>
      readdirSync(inRepository(folder)).map((name) => inRepository(`${folder}/${name}/package.json`)),
    )
    .map((path): { name: string; private?: boolean } => JSON.parse(readFileSync(path, 'utf8')))
    .filter((manifest) => manifest.private !== true)
    .map(({ name }) => name);
}

/** Uses the pnpm that runs the scripts. Outside a script, npx provides the version that the root manifest pins. */
function pnpmCommand(): [string, string[]] {
  if (spawnSync('pnpm', ['--version'], { stdio: 'ignore' }).status === 0) return ['pnpm', []];
  const { packageManager } = JSON.parse(readFileSync(inRepository('scripts/package.json'), 'utf8'));
  return ['npx', ['-y', packageManager]];
}
