import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';

const repository = fileURLToPath(new URL('../../../', import.meta.url));
const parents = ['packages', 'apps', 'tools'];
let copy: string;

/** Copies what decides about versions: the manifests and the settings of changesets. */
beforeEach(() => {
  copy = mkdtempSync(join(tmpdir(), 'quorate-release-'));
  const settings = ['.changeset/config.json', 'scripts/changelog.mjs'];
  for (const path of [...settings, 'package.json', 'pnpm-workspace.yaml', 'pnpm-lock.yaml', ...manifests()]) {
    mkdirSync(join(copy, path, '..'), { recursive: true });
    cpSync(join(repository, path), join(copy, path));
  }
  mkdirSync(join(copy, 'node_modules/@changesets'), { recursive: true });
  cpSync(join(repository, 'node_modules/@changesets'), join(copy, 'node_modules/@changesets'), { recursive: true });
});

afterEach(() => rmSync(copy, { recursive: true, force: true }));

function manifests(): readonly string[] {
  return parents.flatMap((parent) =>
    readdirSync(join(repository, parent)).map((name) => join(parent, name, 'package.json')),
  );
}

function versions(): Record<string, string> {
  return Object.fromEntries(
    manifests().map((path) => {
      const { name, version } = JSON.parse(readFileSync(join(copy, path), 'utf8'));
      return [name.replace('@quorate/', ''), version];
    }),
  );
}

/** The packages that get a new version after a change to one of them. */
function releasedWith(name: string, kind: 'minor' | 'patch'): string[] {
  writeFileSync(join(copy, '.changeset/change.md'), `---\n"@quorate/${name}": ${kind}\n---\n\nA change.\n`);
  const before = versions();
  execFileSync(join(repository, 'node_modules/.bin/changeset'), ['version'], { cwd: copy, stdio: 'pipe' });
  const after = versions();
  return Object.keys(after).filter((other) => after[other] !== before[other]);
}

it('a correction releases only its own package', () => {
  expect(releasedWith('raft', 'patch')).toEqual(['raft']);
});

it('an addition also releases the packages whose range it leaves, and only its own changelog tells of it', () => {
  expect(releasedWith('client', 'minor').sort()).toEqual(['client', 'ctl']);
  const changelog = (folder: string) => readFileSync(join(copy, 'packages', folder, 'CHANGELOG.md'), 'utf8');
  expect(changelog('client')).toContain('A change.');
  expect(changelog('ctl')).toMatch(/^# @quorate\/ctl\n\n## \S+\n+No changes in this release\.\n$/);
});

it('the command line has the version of the server, which is the version of the product', () => {
  expect(releasedWith('server', 'minor').sort()).toEqual(['quoratectl', 'server']);
});
