import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readInputs } from './inputs.ts';
import type { Part } from './parts.ts';

const test = 'tools/e2e/src/a.long.test.ts';
const e2e: Part = { name: 'e2e', minutes: 1, command: 'true', scope: 'programs', reads: [test] };
const parts: readonly Part[] = [
  { ...e2e, name: 'all', scope: 'repository', reads: [] },
  e2e,
  { ...e2e, name: 'seeds', scope: 'simulator', reads: [] },
];

let root: string;

function append(path: string, text = '\n'): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  appendFileSync(join(root, path), text);
}

function git(...words: string[]): void {
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgSign=false'];
  execFileSync('git', [...author, ...words], { cwd: root, stdio: 'pipe' });
}

/** Returns a function that makes a change, and names the parts whose fingerprint that has changed. */
function watchParts(): (change: () => void) => string {
  let before = parts.map(readInputs(root));
  return (change) => {
    change();
    const [earlier, later] = [before, parts.map(readInputs(root))];
    before = later;
    const changed = parts.filter((_, at) => earlier[at]?.fingerprint !== later[at]?.fingerprint);
    return changed.map(({ name }) => name).join(' ');
  };
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quorate-inputs-'));
  for (const name of ['turbo.json', 'package.json', 'pnpm-workspace.yaml', '.gitignore']) {
    cpSync(join(import.meta.dirname, '../..', name), join(root, name));
  }
  append('pnpm-lock.yaml', "lockfileVersion: '9.0'\nimporters:\n  .: {}\n");
  append(test, "import { page } from './page.ts';\n");
  append('tools/e2e/src/page.ts', "export const page = read('docs/read.md');\n");
  git('init');
  git('add', '.');
  git('commit', '--message=Begin');
});
afterEach(() => rmSync(root, { recursive: true }));

it('a file changes the fingerprints of the parts that may read it', () => {
  const expected = {
    'packages/raft/src/raft.ts': 'all e2e seeds',
    'pnpm-lock.yaml': 'all e2e seeds',
    'scripts/qualify/run-part.ts': 'all e2e seeds',
    'tools/e2e/kubernetes.sh': 'all e2e',
    'tools/simulator/src/main.ts': 'all seeds',
    [test]: 'all e2e',
    'tools/e2e/src/other.long.test.ts': 'all',
    'docs/read.md': 'all e2e',
    'docs/other.md': 'all',
    'build/output.ts': '',
  };
  const repeatedBy = watchParts();
  const found = Object.keys(expected).map((path) => [path, repeatedBy(() => append(path))]);
  expect(Object.fromEntries(found)).toEqual(expected);
});

it('a commit repeats the parts that it explains, and those that clone what it has added', () => {
  append('packages/raft/src/raft.ts');
  const repeatedBy = watchParts();
  const commit = (body: string) => () => git('commit', '--allow-empty', '--message=Subject', `--message=${body}`);
  git('add', '.');
  expect(repeatedBy(commit('Adds a file.'))).toBe('all');
  expect(repeatedBy(commit('Nothing about e2e.'))).toBe('');
  expect(repeatedBy(commit('The disk was full.\n\nExplains: e2e, seeds'))).toBe('e2e seeds');
});

it('another command has another fingerprint, and a file that is written later is noticed', () => {
  const inputsOf = readInputs(root);
  expect(inputsOf({ ...e2e, command: 'false' }).fingerprint).not.toBe(inputsOf(e2e).fingerprint);
  utimesSync(join(root, test), 1, 1);
  expect(parts.map((part) => inputsOf(part).findChange())).toEqual([test, test, undefined]);
});
