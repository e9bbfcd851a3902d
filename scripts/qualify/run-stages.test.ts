import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Inputs } from './inputs.ts';
import { KeptResults } from './kept-results.ts';
import { ci, type Part, plannedMinutes, type Stage, short, verdict } from './parts.ts';
import type { Setting } from './run-part.ts';
import { runStages } from './run-stages.ts';

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-qualify-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** A part that leaves its name in the file `ran`. */
const part = (name: string, command = 'true'): Part => ({
  name,
  minutes: 1,
  scope: 'programs',
  command: `printf ${name} >> ran; ${command}`,
});
const read = (name: string) => readFileSync(join(folder, name), 'utf8');

function qualify(stages: readonly Stage[], changes: Partial<Setting & Inputs> = {}) {
  const { signal } = new AbortController();
  const setting = { root: folder, folder, print() {}, msMax: () => 60_000, signal, ...changes };
  const inputs = { fingerprint: 'first', findChange: () => undefined, ...changes };
  return runStages(stages, setting, new KeptResults(setting, () => inputs));
}

it('runs the lanes of a stage together and the stages in turn, and records their output and results', async () => {
  const waits = part('a', 'until [ -e there ]; do sleep 0.01; done; echo said >&2');
  const { isGreen, table } = await qualify([
    [[waits, part('b')], [part('a', 'touch there')]],
    [[part('c', 'echo it')]],
  ]);
  expect([isGreen, read('ran'), read('c.log'), read('table.md')]).toEqual([true, 'aabc', 'it\n', table]);
});

it.each([
  ['exit 3', 'FAILED'],
  ['false | cat', 'FAILED'],
  ['kill -9 $$', 'FAILED'],
  ['echo "SKIPPED: no root"', 'INCOMPLETE'],
  ['echo "LEFT OUT: a test" >&2', 'INCOMPLETE'],
])('is red after `%s`, which gets no second attempt', async (command, outcome) => {
  const table = expect.stringMatching(new RegExp(`\\| a .* ${outcome} \\|\n\\| b .* passed \\|\n\n- a: `));
  expect(await qualify([[[part('a', command), part('b')]]])).toEqual({ isGreen: false, table });
  expect(read('ran')).toBe('ab');
});

it('runs only the parts that have no result for their inputs', async () => {
  await qualify([[[part('a')]]]);
  const stages = [[[part('a'), part('b')]]];
  const table = expect.stringMatching(/\| a .* passed \(kept\) \|\n\| b .* passed \|/);
  expect([await qualify(stages), read('ran')]).toEqual([{ isGreen: true, table }, 'ab']);
  await qualify(stages, { fingerprint: 'second' });
  expect(read('ran')).toBe('abab');
});

it('stays red with the same inputs, also after it was green with others', async () => {
  const stages = [[[part('a', '[ $(cat ran) != a ] || { echo unlucky; false; }')]]];
  await qualify(stages);
  expect((await qualify(stages, { fingerprint: 'second' })).isGreen).toBe(true);
  const table = expect.stringContaining('FAILED (kept) |\n\n- a: exit status 1\n- a: see kept/a-first.log');
  expect(await qualify(stages)).toEqual({ isGreen: false, table });
  expect([read('ran'), read('kept/a-first.log')]).toEqual(['aa', 'unlucky\n']);
});

it.each([
  ['has left something out', 'echo "SKIPPED: no root"', undefined],
  ['has had its inputs changed', 'true', 'raft.ts'],
])('is red, and keeps no result, if a part %s', async (_, command, changed) => {
  const stages = [[[part('a', command)]]];
  expect((await qualify(stages, { findChange: () => changed })).isGreen).toBe(false);
  await qualify(stages);
  expect(read('ran')).toBe('aa');
});

it('is red if it is interrupted, and continues with that part', async () => {
  const interrupt = new AbortController();
  const running = qualify([[[part('a', 'exec sleep 60'), part('b')]]], { signal: interrupt.signal });
  await expect.poll(() => read('ran')).toBe('a');
  interrupt.abort();
  expect(await running).toEqual({ isGreen: false, table: expect.stringContaining('NOT RUN |\n\n- a: interrupted') });
  expect((await qualify([[[part('a'), part('b')]]])).isGreen).toBe(true);
});

it('fails a part that takes too long, even if it then exits with 0', async () => {
  const result = await qualify([[[part('a', 'trap "exit 0" TERM; sleep 60 & wait')]]], { msMax: () => 120 });
  expect(result).toEqual({ isGreen: false, table: expect.stringContaining('- a: stopped after 0.002 minutes') });
  expect((await qualify([[[part('a')]]])).isGreen).toBe(false);
});

it('keeps the settings of the caller’s tests from a part', async () => {
  vi.stubEnv('QUORATE_E2E_SERVER', 'etcd');
  await qualify([[[part('a', 'env | grep ^QUORATE_')]]]).finally(vi.unstubAllEnvs);
  expect(read('a.log')).toBe('QUORATE_PART=a\n');
});

it('lowers the priority of a part that yields', async () => {
  await qualify([[[{ ...part('a', 'nice'), yields: true }]]]);
  expect(Number(read('a.log'))).toBeGreaterThanOrEqual(10);
});

it('runs each long test but those of planted bugs, and names only files that exist', () => {
  const files = globSync(['{packages,apps,tools}/*/src/**/*.test.ts', 'examples/*.ts', 'docs/*.md'], {
    cwd: join(import.meta.dirname, '../..'),
  });
  const used = verdict.flat(2).flatMap(({ reads = [] }) => reads);
  expect(files.filter((path) => /(?<!mutants)\.long\./.test(path) && !used.includes(path))).toEqual([]);
  expect(used.filter((path) => !files.includes(path))).toEqual([]);
});

it('has parts whose names differ and can name files, and a plan within its limits', () => {
  const names = verdict.flat(2).map(({ name }) => name);
  expect(names.filter((name, index) => !/^\w[\w-]*$/.test(name) || names.indexOf(name) !== index)).toEqual([]);
  expect(plannedMinutes([short, ...ci])).toBeLessThanOrEqual(35);
  expect(plannedMinutes(verdict)).toBeLessThanOrEqual(100);
});
