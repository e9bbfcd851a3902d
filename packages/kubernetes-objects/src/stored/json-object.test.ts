import { expect, it } from 'vitest';
import { recordedObject } from '../testdata/recorded-objects.ts';
import { objectToYaml } from '../text/object-to-yaml.ts';
import { yamlToObject } from '../text/yaml-to-object.ts';
import { isKubernetesObject } from './object-metadata.ts';

const metadata = '"managedFields":[{"manager":"kubectl"}],"name":"big","uid":"7"';
const stored = `{"apiVersion":"a/v1","kind":"Thing","metadata":{${metadata}},"spec":{"id":12345678901234567890,"z":"\\u003cb\\u003e","a":[{"x":null,"b":1.5}]}}\n`;
const yaml = `apiVersion: a/v1
kind: Thing
metadata:
  name: big
  uid: "7"
spec:
  a:
  - b: 1.5
    x: null
  id: 12345678901234567890
  z: <b>
`;

it('a custom resource is shown as YAML, and stays JSON', () => {
  const value = Buffer.from(stored);
  expect(objectToYaml(value)).toBe(yaml);
  expect(Buffer.from(yamlToObject(yaml, value)).toString()).toBe(stored);
  const edited = yamlToObject(yaml.replace('b: 1.5', 'b: 2\n    new: yes'), value);
  expect(Buffer.from(edited).toString()).toBe(stored.replace('"b":1.5', '"b":2,"new":true'));
  expect(() => yamlToObject(yaml.replace('name: big', 'name: small'), value)).toThrow(
    'line 4: metadata.name must stay',
  );
});

it.for([
  ['Thing', 'size: 1', 'size: 2'],
  ['APIService', 'port: 443', 'port: 444'],
] as const)('a change to a stored %s can be taken back to the byte', ([kind, from, to]) => {
  const value = recordedObject(kind);
  const text = objectToYaml(value) ?? '';
  const edited = yamlToObject(text.replace(from, to), value);
  expect(edited).not.toEqual(value);
  expect(yamlToObject(text, edited)).toEqual(value);
});

it('other JSON is no object of Kubernetes', () => {
  for (const other of ['{"kind":"Thing"}', '{"apiVersion":"v1","kind":"List"}', '{"kind":"x"', '[]']) {
    expect([isKubernetesObject(Buffer.from(other)), objectToYaml(Buffer.from(other))]).toEqual([false, undefined]);
  }
});

it('any field of a custom resource can be its first', () => {
  expect(objectToYaml(Buffer.from(`{"active":true,${stored.slice(1)}`))).toBe(`active: true\n${yaml}`);
});

it('text that kubectl would read as something else is quoted', () => {
  for (const text of ['0X1F', '1_e3', ' \n', '<<', 'a\u0085b']) {
    const value = Buffer.from(
      stored.replace('"z":"\\u003cb\\u003e"', `${JSON.stringify(text)}:${JSON.stringify(text)}`),
    );
    expect(objectToYaml(value)).toMatch(/\n {2}("[ -~]+"): \1\n/);
    expect(Buffer.from(yamlToObject(objectToYaml(value) ?? '', value))).toEqual(value);
  }
});

it.each([
  ['labels: { ready: yes }', 'line 4: metadata.labels.ready must be text: write "yes"'],
  ['finalizers: one', 'line 4: metadata.finalizers must be a list'],
  ['deletionTimestamp: 2027-02-30T00:00:00Z', 'line 4: metadata.deletionTimestamp must be a time'],
])('the metadata of a custom resource cannot have `%s`', (line, message) => {
  expect(() => yamlToObject(yaml.replace('  name:', `  ${line}\n  name:`), Buffer.from(stored))).toThrow(message);
});

it('what is changed in a built-in kind is checked, and fields that are unknown stay', () => {
  const value = Buffer.from(
    `{"kind":"Lease","apiVersion":"coordination.k8s.io/v1","metadata":{${metadata}},"spec":{"future":1}}`,
  );
  const added = (line: string) => Buffer.from(yamlToObject(`${objectToYaml(value)}  ${line}\n`, value)).toString();
  expect(added('renewTime: 2027-01-05T14:02:00Z')).toContain('{"future":1,"renewTime":"2027-01-05T14:02:00.000000Z"}');
  expect(() => added('leaseDurationSeconds: long')).toThrow('spec.leaseDurationSeconds must be a whole number');
});
