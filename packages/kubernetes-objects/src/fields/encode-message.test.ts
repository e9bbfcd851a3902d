import { expect, it } from 'vitest';
import { type JsonMap, parseJson } from '../text/json.ts';
import { bytesField, joinBytes, varintField } from '../wire/write-field.ts';
import { decodeMessage, wireFieldsOf } from './decode-message.ts';
import { encodeMessage } from './encode-message.ts';
import type { Field } from './field.ts';
import { fieldsOf, fieldsOfKind } from './messages.ts';

const inner = (fields: readonly Field[], wanted: string) =>
  fieldsOf(fields.find(({ name }) => name === wanted)?.message ?? 0);
const container = inner(inner(fieldsOfKind('v1', 'Pod'), 'spec'), 'containers');
const mounts = container.filter(({ name }) => name === 'volumeMounts');
const unknownNumber = 90;

/** `name path subPath`, where `-` leaves a field out. */
function mountOf(text: string): object {
  const [name, mountPath, subPath] = text.split(' ').map((word) => (word === '-' ? undefined : word));
  return { name, mountPath, subPath };
}
const json = (value: object) => parseJson(JSON.stringify(value)) as JsonMap;

/** Edits a list whose items have an unknown field with 1, 2 and so on. Returns that field of each item, or 0. */
function unknownAfter(before: string, after: string, hasUnknown = true): string {
  const items = before.split(', ').map((text, at) => {
    const known = encodeMessage(new Uint8Array(0), json(mountOf(text)), inner(mounts, 'volumeMounts'), []);
    return bytesField(
      mounts[0]?.number ?? 0,
      hasUnknown ? joinBytes([known, varintField(unknownNumber, at + 1)]) : known,
    );
  });
  const wanted = json({ volumeMounts: after.split(', ').map(mountOf) });
  const edited = encodeMessage(joinBytes(items), wanted, mounts, []);
  expect(decodeMessage(edited, mounts)).toEqual(wanted);
  return wireFieldsOf(edited)
    .map(({ value }) => wireFieldsOf(value).find(({ number }) => number === unknownNumber)?.value ?? 0)
    .join(' ');
}

it.each([
  ['changed beside a new one', '- /a x, - /b y', '- /new z, - /a changed, - /b y', '0 1 2'],
  ['changed beside a deleted one', '- /a x, - /b y', '- /b changed', '2'],
  ['renamed beside a new one', 'a /a, b /b', 'c /c, renamed /a, b /b', '0 1 2'],
  ['changed and moved', '- /a x, - /b y', '- /b changed, - /a changed', '2 1'],
  ['changed, with the name of another', 'v /a, v /b', 'v /a, v /changed', '1 2'],
  ['changed throughout in its place', 'a /a, b /b', 'a /a, c /c', '1 2'],
  ['shown like another', 'a /a, a /a, b /b', 'a /a, a /a, b /changed', '1 2 3'],
])('an item keeps its unknown fields if it is %s', (_, before, after, expected) => {
  expect(unknownAfter(before, after)).toBe(expected);
});

it.each([
  ['a /a, a /a', 'a /a'],
  ['a /a, b /b', 'c /c, d /d'],
  ['a /a', 'c /c, d /d'],
  ['v /a, v /b', 'v /c'],
])('refuses to guess which item has which unknown fields, from %s to %s', (before, after) => {
  expect(() => unknownAfter(before, after)).toThrow('has items with unknown fields');
  expect(unknownAfter(before, after, false)).toMatch(/^[0 ]+$/);
});
