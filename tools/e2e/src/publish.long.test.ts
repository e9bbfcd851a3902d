// Runs the steps of the release workflow against scripts that play npm, gh and docker, and keep what they are given.
// Git is real, with a repository and a remote of its own.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { inRepository } from './programs/repository.ts';

/** A call fails if it matches the pattern in `FAIL`. Like the real ones, npm and gh refuse what exists already. */
const fail = 'case "$*" in $FAIL) echo "connection reset" >&2; exit 1 ;; esac';
const programs = {
  npm: `${fail}
    case $1 in
    view) test -e "published/$(echo "$2" | tr -d '\\n' | sed 's/^@//; s|[/@]|-|g').tgz" && echo 1 || { echo 'npm error code E404' >&2; exit 1; } ;;
    publish) mkdir "published/$(basename "$2")" ;;
    esac`,
  gh: `[ "$2" = create ] && { [ ! -e release ] && echo true >release || exit 1; }
    ${fail}
    case $2 in
    view) cat release || { echo 'release not found' >&2; exit 1; } ;;
    delete) rm release ;;
    create) echo false >release ;;
    esac`,
  docker: `${fail}
    for word; do case $word in --tag=*) touch "published/$(basename -- "$word")" ;; esac; done`,
};

let folder: string;

const environment = () => ({ PATH: `${join(folder, 'bin')}:/usr/bin:/bin`, GIT_DIR: join(folder, 'clone.git') });
const git = (...args: string[]) =>
  execFileSync('git', args, { cwd: folder, env: environment(), encoding: 'utf8' }).trim();

function commit(): string {
  git('-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--allow-empty', '--message=change');
  return git('rev-parse', 'HEAD');
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-publish-'));
  for (const name of ['bin', 'published']) mkdirSync(join(folder, name));
  for (const [name, text] of Object.entries(programs)) {
    writeFileSync(join(folder, 'bin', name), `#!/bin/sh\ncd '${folder}'\n${text}\n`, { mode: 0o755 });
  }
  git('init', '--quiet');
  git('config', 'core.bare', 'false');
  git('init', '--quiet', '--bare', 'origin.git');
  git('remote', 'add', 'origin', join(folder, 'origin.git'));
  commit();
});
afterEach(() => rmSync(folder, { recursive: true }));

function step(name: string, failing = 'nothing') {
  const env = { ...environment(), FAIL: failing };
  return spawnSync(process.execPath, [inRepository('scripts/publish.mjs'), name, folder], { env, encoding: 'utf8' });
}

const publishes = (failing?: string) =>
  ['packages', 'images', 'announce'].every((name) => step(name, failing).status === 0);

it.each(['publish *quorate-raft-*', 'push */etcd:*', 'release create *'])(
  'a release that fails at "%s" is completed by the next attempt',
  (failing) => {
    expect(publishes(failing)).toBe(false);
    expect(step('pending').stdout).toBe('product=true\nanything=true\n');
    expect(publishes()).toBe(true);
    const published = readdirSync(join(folder, 'published'));
    for (const start of ['quorate-raft-', 'quorate-server-', 'quorate:', 'etcd:v']) {
      expect(published).toContainEqual(expect.stringMatching(`^${start}`));
    }
    expect(readFileSync(join(folder, 'release'), 'utf8')).toBe('false\n');
    expect(step('pending').stdout).toBe('product=false\nanything=false\n');
    expect(publishes('[pl][uo]*'), 'a further attempt neither loads nor pushes anything').toBe(true);
  },
);

it('only the commit that has begun a release can complete it', () => {
  const first = git('rev-parse', 'HEAD');
  expect(publishes('publish *quorate-raft-*')).toBe(false);
  const published = readdirSync(join(folder, 'published'));
  const later = commit();
  for (const name of ['pending', 'packages', 'images', 'announce']) {
    expect(step(name), name).toMatchObject({ status: 1, stderr: expect.stringContaining(`from commit ${first}`) });
  }
  expect(readdirSync(join(folder, 'published'))).toEqual(published);
  git('update-ref', 'HEAD', first);
  expect(publishes()).toBe(true);
  expect(git('ls-remote', '--tags', 'origin')).toMatch(new RegExp(`^${first}\\trefs/tags/v[^\\n]+$`));
  git('update-ref', 'HEAD', later);
  expect(step('pending').stdout).toBe('product=false\nanything=false\n');
});

it('a query that fails does not count as "not published"', () => {
  expect(step('pending', 'release view *')).toMatchObject({ status: 1, stdout: '' });
  expect(step('packages', 'view *').status).toBe(1);
  expect(readdirSync(join(folder, 'published'))).toEqual([]);
});
