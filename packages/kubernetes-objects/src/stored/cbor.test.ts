import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { objectToYaml } from '../text/object-to-yaml.ts';
import { yamlToObject } from '../text/yaml-to-object.ts';
import { isKubernetesObject, metadataOf } from './object-metadata.ts';

/** As kube-apiserver 1.34 stored it. */
const stored = Uint8Array.from(readFileSync(new URL('../testdata/custom-resource.cbor', import.meta.url)));
const yaml = objectToYaml(stored) ?? '';

it('a custom resource in CBOR is recognised and shown', () => {
  expect(metadataOf(stored)).toMatchObject({ kind: 'Thing', namespace: 'shop', name: 'custom' });
  expect(yaml).toMatch(/^active: true\napiVersion: example.com\/v1\n.*\n {2}ratio: 0.25\n/s);
  expect(yamlToObject(yaml, stored)).toEqual(stored);
});

it('it stays CBOR, with its managers, and without integers that the API server cannot decode', () => {
  const edited = yamlToObject(yaml.replace('size: 1', 'size: 18446744073709551615'), stored);
  expect(edited.subarray(0, 3)).toEqual(stored.subarray(0, 3));
  expect(Buffer.from(edited).includes('managedFields')).toBe(true);
  expect(objectToYaml(edited)).toBe(yaml.replace('size: 1', 'size: 18446744073709552000'));
});

it('damaged CBOR is not an object', () => {
  expect([isKubernetesObject(stored.subarray(0, 99)), objectToYaml(stored.subarray(0, 99))]).toEqual([
    false,
    undefined,
  ]);
});
