import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { parts as allParts, type Part } from './parts.ts';
import { Qualification } from './qualification.ts';
import type { Setting } from './run-part.ts';

let folder: string;
let commit: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-qualify-'));
  commit = 'first';
});
afterEach(() => rmSync(folder, { recursive: true }));

/** A part that leaves its name in the file `ran`. */
const part = (name: string, command = 'true'): Part => ({ name, command: `printf ${name} >> ran; ${command}` });
const ran = () => (existsSync(join(folder, 'ran')) ? readFileSync(join(folder, 'ran'), 'utf8') : '');

async function qualify(
  parts: readonly Part[],
  { again = false, ...changes }: Partial<Setting> & { again?: boolean } = {},
) {
  const qualification = new Qualification(folder, () => commit);
  const setting = { cwd: folder, env: process.env, partMsMax: 60_000, signal: new AbortController().signal };
  await qualification.run(again ? parts : qualification.remaining(parts), { ...setting, ...changes }, () => {});
  return { status: qualification.exitStatus(parts), table: qualification.table(parts) };
}

it('runs each part once for a commit, and again for another', async () => {
  const parts = [part('a'), part('b')];
  expect(await qualify(parts)).toEqual({ status: 0, table: expect.stringMatching(/2 passed, 0 failed, 0 not run$/) });
  await qualify(parts);
  expect(ran()).toBe('ab');
  commit = 'second';
  await qualify(parts);
  expect(ran()).toBe('abab');
});

it.each(['exit 3', 'false | cat', 'kill -9 $$', 'echo "SKIPPED: it"; false'])(
  'is red after `%s`, and stays so',
  async (command) => {
    const parts = [part('a', command), part('b')];
    const first = await qualify(parts);
    expect(first).toEqual({ status: 1, table: expect.stringMatching(/\| a .* FAILED \|\n\| b .* passed \|/) });
    expect(await qualify(parts)).toEqual(first);
    expect(ran()).toBe('ab');
  },
);

it('continues with the part that was interrupted', async () => {
  const parts = [part('a'), part('b', 'test -e quick || exec sleep 60'), part('c')];
  const interrupt = new AbortController();
  const first = qualify(parts, { signal: interrupt.signal });
  await expect.poll(ran).toBe('ab');
  interrupt.abort();
  expect(await first).toEqual({ status: 2, table: expect.stringContaining('1 passed, 0 failed, 2 not run') });
  writeFileSync(join(folder, 'quick'), '');
  expect((await qualify(parts)).status).toBe(0);
  expect(ran()).toBe('abbc');
});

it('fails a part that takes too long, even if it then exits with 0', async () => {
  const { status, table } = await qualify([part('a', 'trap "exit 0" TERM; sleep 60 & wait')], { partMsMax: 120 });
  expect({ status, table }).toEqual({ status: 1, table: expect.stringContaining('- a: stopped after 0.002 minutes') });
});

it('is not green if a part cannot run, and tries it again next time', async () => {
  const parts = [part('a', 'echo "SKIPPED: no root"'), { ...part('b'), needs: ['sh', 'no-such-program'] }];
  const { status, table } = await qualify(parts);
  expect(status).toBe(2);
  expect(table).toMatch(/NOT RUN \|\n.*NOT RUN \|\n\n- a: SKIPPED: no root\n- b: there is no no-such-program\n/);
  await qualify(parts);
  expect(ran()).toBe('aa');
});

it('says what a part left out or retried, and that it had failed', async () => {
  const parts = [part('a', 'echo "LEFT OUT: this"; echo "RETRIED: that" >&2; grep -q aa ran')];
  await qualify(parts);
  const { table } = await qualify(parts, { again: true });
  expect(table).toContain(
    'passed, in part, with retries, after it had failed |\n\n- a: LEFT OUT: this\n- a: RETRIED: that',
  );
});

it('keeps no result if the sources change while a part runs', async () => {
  const running = qualify([part('a')]);
  commit = 'second';
  await expect(running).rejects.toThrow('the sources changed while a ran');
  expect(new Qualification(folder, () => 'first').exitStatus([part('a')])).toBe(2);
});

it('has parts whose names differ, and can name files and jobs', () => {
  const names = allParts.map(({ name }) => name);
  expect(names.filter((name, index) => !/^\w[\w-]*$/.test(name) || names.indexOf(name) !== index)).toEqual([]);
});
