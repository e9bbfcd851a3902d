import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { recordedObject } from '../testdata/recorded-objects.ts';
import { checkedLongYaml, checkedYaml } from './checked-yaml.ts';
import { objectToYaml } from './object-to-yaml.ts';
import { yamlToObject } from './yaml-to-object.ts';

const pieces = [
  ' ',
  '\n',
  '\t',
  '\r',
  '\\',
  '"',
  '#',
  '---',
  '\u0085',
  'text that is long enough to be broken into lines',
];

/** All texts of up to `count` pieces. */
function textsOf(count: number): string[] {
  return count === 0 ? [''] : ['', ...textsOf(count - 1).flatMap((rest) => pieces.map((piece) => piece + rest))];
}

const script = '#!/bin/sh\r\n \necho this line makes the value a long one\n \n';
const texts = [script, ...textsOf(process.env.QUORATE_CASES === 'many' ? 4 : 2)];

it('text reads back as it was, alone, as a name and as a value', { timeout: 600_000 }, () => {
  for (const text of texts) {
    for (const value of [text, { list: [{ [text]: text }] }]) expect(parse(checkedYaml(value) ?? '?')).toEqual(value);
  }
});

it('a long list reads back as one, whichever text ends its parts', () => {
  for (const last of ['a', 'a\n', 'a\n\n', ' a\n ', script]) {
    const value = { header: { revision: 1 }, kvs: Array.from({ length: 201 }, (_, at) => ({ at, last })), last };
    expect(parse(checkedLongYaml(value) ?? '')).toEqual(value);
  }
});

it('editing one field of a ConfigMap leaves the others as they are', () => {
  const stored = recordedObject('ConfigMap');
  const lines = texts
    .slice(0, 1200)
    .map((text, at) => `  t${at}: ${JSON.stringify(text).replaceAll('\u0085', '\\N')}\n`);
  const before = yamlToObject(objectToYaml(stored)?.replace(/^data:\n/m, `$&${lines.join('')}`) ?? '', stored);
  expect(Buffer.from(before).includes(script)).toBe(true);
  const after = yamlToObject(objectToYaml(before)?.replace('mode: fast', 'mode: slow') ?? '', before);
  expect(Buffer.from(after).toString('latin1')).toBe(Buffer.from(before).toString('latin1').replace('fast', 'slow'));
});

it('puts all text in quotes if it reads back differently, and gives up if that does not help', () => {
  const read = (yaml: string) => parse(yaml, { version: '1.1', mapAsMap: true });
  expect(checkedYaml({ a: 'b' }, { read })).toBe('a: b\n');
  expect(checkedYaml({ a: 'yes' }, { read })).toBe('"a": "yes"\n');
  for (const wrong of ['a: [b, 2]', 'a: [b, "1"]', 'a: [b]', 'a: [b, 1, 1]', '{ a: [b, 1], c: d }', 'a: [']) {
    expect(checkedYaml({ a: ['b', 1] }, { finish: () => wrong }), wrong).toBeUndefined();
  }
});
