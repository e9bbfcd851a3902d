import { expect, it } from 'vitest';
import { joinBytes, utf8 } from '../gateway/bytes.ts';
import { describeValue, indentJson } from './describe-value.ts';

/** Encodes a length-delimited protobuf field. */
function field(number: number, value: Uint8Array | string): Uint8Array {
  const bytes = typeof value === 'string' ? utf8(value) : value;
  const tag = number * 8 + 2;
  return joinBytes(
    tag < 128 ? Uint8Array.of(tag) : Uint8Array.of((tag & 127) | 128, tag >> 7),
    Uint8Array.of(bytes.length),
    bytes,
  );
}

const label = field(11, joinBytes(field(1, 'app'), field(2, 'web')));
const created = field(8, Uint8Array.of(8, 0x80, 0xa3, 0x8d, 0xcc, 6));
const meta = joinBytes(field(1, 'settings'), field(3, 'shop'), created, label, field(17, 'noise'));
const object = joinBytes(field(1, meta), field(2, joinBytes(field(1, 'mode'), field(2, 'fast\nsafe'))));
const type = joinBytes(field(1, 'v1'), field(2, 'ConfigMap'));

it('values are shown in their own format', () => {
  const kindOf = (value: string | Uint8Array) => describeValue(typeof value === 'string' ? utf8(value) : value).kind;
  expect(kindOf('')).toBe('Empty');
  expect(kindOf('{"a": 1}')).toBe('JSON');
  expect(kindOf('{"a": 1')).toBe('Text');
  expect(kindOf('17')).toBe('Text');
  expect(kindOf('a: 1\nb:\n  - c\n')).toBe('YAML');
  expect(kindOf('Dear reader:\nthis is a letter.')).toBe('Text');
  expect(kindOf(Uint8Array.of(0xff, 0))).toBe('Bytes');
  expect(kindOf('a\0b')).toBe('Bytes');
});

it('JSON is indented without changing a digit', () => {
  expect(indentJson('{"id":12345678901234567890,"list":[1,{"a":{}}],"none":[],"text":"a{,\\""}')).toBe(
    '{\n  "id": 12345678901234567890,\n  "list": [\n    1,\n    {\n      "a": {}\n    }\n  ],\n  "none": [],\n  "text": "a{,\\""\n}',
  );
});

it('JSON that is nested too deeply is shown as text', () => {
  expect(describeValue(utf8(`${'['.repeat(5000)}${']'.repeat(5000)}`)).kind).toBe('Text');
});

it('bytes are shown with their offsets', () => {
  expect(describeValue(Uint8Array.of(0xff, 0x41, 0)).text).toBe(`000000  ${'ff 41 00'.padEnd(48)}  ·A·`);
});

it('Kubernetes objects are shown as kubectl shows them', async () => {
  const value = joinBytes(utf8('k8s\0'), field(1, type), field(2, object));
  const { kind, title } = describeValue(value);
  expect({ kind, title }).toEqual({ kind: 'Kubernetes', title: 'ConfigMap shop/settings' });
  const wanted = [
    ...['apiVersion: v1', 'data:', '  mode: |-', '    fast', '    safe', 'kind: ConfigMap', 'metadata:'],
    ...['  creationTimestamp: "2026-02-04T14:02:40Z"', '  labels:', '    app: web', '  name: settings'],
    ...['  namespace: shop', ''],
  ];
  await expect.poll(() => describeValue(value).text.split('\n')).toEqual(wanted);
});

it('an encrypted object says so', () => {
  expect(describeValue(utf8('k8s:enc:aescbc:v1:key1:\0')).text).toMatch(/^Encrypted by the Kubernetes API server/);
});
