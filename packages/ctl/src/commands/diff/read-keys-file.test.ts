import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { exitCode } from '../../ctl-error.ts';
import { noOutput } from '../../ctl-io.ts';
import { readKeysFile } from './read-keys-file.ts';

const { signal } = new AbortController();
const io = { stdin: Readable.from([]), stdout: noOutput, stderr: noOutput, env: {}, interrupted: signal };

function fileWith(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-diff-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'keys'), text);
  return join(folder, 'keys');
}

it.each([
  ['-w json', '{"header":{},"kvs":[{"key":"YWJjZA==","value":"/w=="}]}'],
  ['-w json --decode', '{"header":{},"kvs":[{"key":"abcd","value":{"base64":"/w=="}}]}'],
  ['-w yaml', '---\nheader: {}\nkvs:\n  - key: abcd\n    value:\n      base64: /w==\n'],
])('reads what get has printed with %s', async (_, text) => {
  expect(await readKeysFile(fileWith(text), io)).toEqual([{ key: Buffer.from('abcd'), value: Buffer.of(0xff) }]);
});

it('reads standard input', async () => {
  const stdin = Readable.from(['{"header":{},"kvs":[{"key"', ':"YQ==","value":"Yg=="}]}']);
  expect(await readKeysFile('-', { ...io, stdin })).toEqual([{ key: Buffer.from('a'), value: Buffer.from('b') }]);
});

it('stops waiting for standard input at an interrupt', async () => {
  const reading = readKeysFile('-', { ...io, stdin: new PassThrough(), interrupted: AbortSignal.abort() });
  await expect(reading).rejects.toMatchObject({ exitCode: exitCode.interrupted });
});

it('refuses other files', async () => {
  await expect(readKeysFile(fileWith('just text'), io)).rejects.toThrow('has no keys');
  await expect(readKeysFile('/nowhere', io)).rejects.toThrow('open /nowhere: no such file or directory');
});
