import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import type { CtlIo } from '../../ctl-io.ts';
import { acceptBrokenJson } from './accept-broken-json.ts';

const valid = '{\n  "a": 1\n}\n';
const broken = '{\n  "a": 1,,\n}\n';

/** Returns what was said. `answer` is what somebody types on a terminal; without it, there is none. */
async function save(before: string, edited: string, response?: string): Promise<string> {
  const said: string[] = [];
  const isTerminal = response !== undefined;
  const output = { isTerminal, columns: 80, write: (text: string | Uint8Array) => void said.push(`${text}`) };
  const stdin = Object.assign(Readable.from([`${response}\n`]), { isTTY: isTerminal });
  const io: CtlIo = { stdin, stdout: output, stderr: output, env: {}, interrupted: new AbortController().signal };
  await acceptBrokenJson(io, 'k', before, edited);
  return said.join('');
}

it('warns without a terminal, and names the place', async () => {
  expect(await save(valid, broken)).toBe(
    'warning: k: This is not valid JSON. Line 2, column 10: a name in double quotes is missing.\n',
  );
});

it('asks on a terminal', async () => {
  expect(await save(valid, broken, 'y')).toMatch(/Line 2, column 10: .*\. Save it anyway\? \[y\/N\] $/);
  await expect(save(valid, broken, '')).rejects.toThrow('nothing was written');
});

it('says nothing about values that are valid, or never were JSON', async () => {
  expect(await save(valid, '[1]', '')).toBe('');
  expect(await save(broken, '{', '')).toBe('');
  expect(await save('5', 'five', '')).toBe('');
});
