import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { valueDocuments } from './value-documents.ts';

it('has a YAML document for each value', () => {
  const object = 'k8s\0\x0a\x0f\x0a\x02v1\x12\x09ConfigMap\x12\x05\x0a\x03\x0a\x01a';
  const values = [object, '{"kind":"Thing","size":12345678901234567890}', 'text', '{{ template }}'];
  expect([...valueDocuments(values.map((value) => Buffer.from(value)))]).toEqual([
    '---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n',
    '---\nkind: Thing\nsize: 12345678901234567890\n',
    '---\ntext\n',
    '---\n"{{ template }}"\n',
  ]);
});

it('keeps a line of one space in a long text with quotes', () => {
  const text = 'a carriage return needs quotes\r\n \nand this makes it long';
  expect(parse([...valueDocuments([Buffer.from(text)])].join())).toBe(text);
});
