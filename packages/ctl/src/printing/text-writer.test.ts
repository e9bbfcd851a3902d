import { LeaseTimeToLiveResponse } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { timeToLivePrintout } from '../commands/lease/time-to-live-printout.ts';
import { Name, TextWriter } from './text-writer.ts';

/** A ConfigMap without data, named `a`. */
const object = Buffer.from('k8s\0\x0a\x0f\x0a\x02v1\x12\x09ConfigMap\x12\x05\x0a\x03\x0a\x01a', 'latin1');

async function printed(isTerminal: boolean, ...values: readonly Uint8Array[]): Promise<string> {
  let text = '';
  const out = new TextWriter();
  for (const value of values) out.bytesLine(value);
  await out.printTo({ isTerminal, columns: 80, write: (data) => (text += Buffer.from(data).toString('latin1')) });
  return text;
}

it('shows Kubernetes objects as YAML on a terminal', async () => {
  expect(await printed(true, object, Buffer.from('a\x1b'))).toBe(
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\na\\x1b\n',
  );
  expect(await printed(true, Buffer.from('k8s:enc:aescbc:v1:key1:\xff'))).toMatch(/^# Encrypted .* use kubectl\.\n$/);
});

it('does not let a key reverse the direction of the text', async () => {
  expect(await printed(true, Buffer.from('user\u202egnp.exe'))).toBe('user\\u{202e}gnp.exe\n');
});

it.each([
  [true, 'a\\nroot\nb\\nc\n'],
  [false, 'a\nroot\nb\nc\n'],
])('keeps names and keys in their lines only on a terminal: %s', async (isTerminal, expected) => {
  let text = '';
  const out = new TextWriter();
  out.line(new Name('a\nroot'));
  out.keyLine(Buffer.from('b\nc'));
  await out.printTo({ isTerminal, columns: 80, write: (data) => (text += Buffer.from(data).toString()) });
  expect(text).toBe(expected);
});

it('keeps the keys of a lease in their line on a terminal', async () => {
  let text = '';
  const out = new TextWriter();
  timeToLivePrintout(LeaseTimeToLiveResponse.create({ keys: [Buffer.from('a\nb')] }), true).simple(out);
  await out.printTo({ isTerminal: true, columns: 80, write: (data) => (text += Buffer.from(data).toString()) });
  expect(text).toContain('keys([a\\nb])');
});

it('gives a pipe the bytes', async () => {
  expect(await printed(false, object)).toBe(`${object.toString('latin1')}\n`);
});

it('prints the end of a long value with it', async () => {
  const sizes: number[] = [];
  const out = new TextWriter();
  for (const size of [100_000, 200_000]) out.bytesLine(Buffer.alloc(size));
  await out.printTo({ isTerminal: false, columns: 80, write: (data) => sizes.push(data.length) });
  expect(sizes).toEqual([100_001, 200_001]);
});
