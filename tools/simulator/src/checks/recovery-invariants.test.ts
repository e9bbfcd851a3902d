import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { recoveryInvariants } from './recovery-invariants.ts';

const root = new URL('../../../../', import.meta.url);
const read = (path: string) => readFileSync(new URL(path, root), 'utf8');
const sourcesIn = (folder: string) =>
  globSync(`${folder}/**/*.ts`, { cwd: root, exclude: ['**/*.test.ts'] })
    .map(read)
    .join('\n');

const page = read('docs/recovery.md');
const [member, checks] = [sourcesIn('packages/member/src'), sourcesIn('tools/simulator/src/{checks,origins}')];

it('the page on recovery has a heading for each invariant', () => {
  const section = page.split(/^## /m).find((part) => part.startsWith('Invariants')) ?? '';
  expect(Array.from(section.matchAll(/^### (.*)/gm), ([, name]) => name?.toLowerCase())).toEqual(recoveryInvariants);
});

it.each(recoveryInvariants)('members assert "%s", and the simulator checks it', (name) => {
  expect(new RegExp(`assert\\([^;]*'${name}: `).test(member)).toBe(true);
  expect(new RegExp(`(add|Violation|fail)\\(\\s*'${name}'`).test(checks)).toBe(true);
});
