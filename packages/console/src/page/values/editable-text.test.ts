import { jsonProblem } from '@quorate/browsing';
import { expect, it } from 'vitest';
import { utf8 } from '../gateway/bytes.ts';
import { editableText } from './editable-text.ts';

it('unchanged text is stored as the same bytes', async () => {
  const values = ['', 'plain', '{"a": 1}\n', '{"a":{"b":[]}}', '{}', 'ä\u{1f600}', 'a\r\nb', 'a\0b'].map(utf8);
  for (const value of [...values, Uint8Array.from({ length: 100 }, (_, i) => 255 - i)]) {
    const { text, encode } = await editableText(value);
    expect(encode(text)).toEqual(value);
    expect(text).not.toMatch(/\r/);
  }
});

it('JSON without spaces is edited in lines, and stored without spaces', async () => {
  const { text, encode } = await editableText(utf8('{"a b":[1,"c \\" d"],"id":1}'));
  expect(text).toBe('{\n  "a b": [\n    1,\n    "c \\" d"\n  ],\n  "id": 1\n}');
  expect(encode(text)).toEqual(utf8('{"a b":[1,"c \\" d"],"id":1}'));
  // More digits than a number of JavaScript has.
  expect(encode(text.replace(/1\n\}/, '12345678901234567890\n}'))).toEqual(
    utf8('{"a b":[1,"c \\" d"],"id":12345678901234567890}'),
  );
  expect(encode('{ "a": ')).toEqual(utf8('{ "a": '));
});

it('text with Windows line endings is edited as text', async () => {
  const { text, encode } = await editableText(utf8('8080\r\n'));
  expect([text, encode('9090\n')]).toEqual(['8080\n', utf8('9090\r\n')]);
  expect((await editableText(utf8('a\r\nb\n'))).form).toBe('hex');
});

it('hexadecimal digits must come in separate pairs, so that no number passes for bytes', async () => {
  const { encode } = await editableText(Uint8Array.of(0xff));
  for (const text of ['f', '9090', '9 0', 'zz'])
    expect(() => encode(text)).toThrow('Enter pairs of hexadecimal digits');
  expect(encode(' 90\n0A ')).toEqual(Uint8Array.of(0x90, 0x0a));
  await expect(editableText(Uint8Array.of(0xff), 'text')).rejects.toThrow('cannot be edited as “Text”');
});

it('an encrypted Kubernetes object is refused', async () => {
  await expect(editableText(utf8('k8s:enc:aescbc:v1:key1:\0'))).rejects.toThrow('Only the API server can read it');
});

it('a warning names the place where JSON is broken', () => {
  const problem = (text: string) => jsonProblem(text)?.replace('This is not valid JSON. ', '');
  expect(problem('{"a": [1, 2]}')).toBeUndefined();
  expect(problem('{\n  "a": 1\n  "b": 2\n}')).toBe('Line 3, column 3: a comma is missing.');
  expect(problem('{"a": 1,}')).toBe('Line 1, column 9: a name in double quotes is missing.');
  expect(problem('{"a": yes}')).toBe('Line 1, column 7: this is not a JSON value.');
  expect(problem('{"a": 1} // note')).toBe('Line 1, column 10: JSON has no comments.');
  expect(problem('{"a": {"b": 1}')).toBe('Line 1, column 15: a closing brace } is missing.');
  expect(problem('{"a": 1}}')).toBe('Line 1, column 9: the JSON has ended before this.');
  expect(problem('["a\n"]')).toBe('Line 1, column 2: the closing quote is missing.');
  expect(problem('['.repeat(100_000))).toBeDefined();
});

it('only texts that should be JSON cause a warning', async () => {
  const warning = async (before: string, after: string) => (await editableText(utf8(before))).warning?.(after);
  expect(await warning('{"a":1}', 'a: 1')).toContain('not valid JSON');
  expect(await warning('', '{"a":1')).toContain('not valid JSON');
  expect(await warning('{"a":1}', '{"a":2}')).toBeUndefined();
  for (const text of ['[section]\nname = 1', '{{ .Values.name }}', 'plain', '17']) {
    expect(await warning('', text)).toBeUndefined();
  }
});
