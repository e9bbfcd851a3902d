import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { decodeMessage } from './fields/decode-message.ts';
import { encodeMessage } from './fields/encode-message.ts';
import { openObject } from './stored/stored-object.ts';
import { objectToYaml } from './text/object-to-yaml.ts';
import { yamlToObject } from './text/yaml-to-object.ts';

const generator = new URL('../generate', import.meta.url).pathname;

function go(...words: readonly string[]): string | undefined {
  const { status, stdout } = spawnSync('go', words, { cwd: generator, encoding: 'utf8', maxBuffer: 1 << 24 });
  return status === 0 ? stdout : undefined;
}

/** The Go module of Kubernetes contains an object of each kind with every field set, as protobuf and as JSON. */
const examples =
  go('mod', 'download') === undefined ? undefined : go('list', '-m', '-f', '{{.Dir}}', 'k8s.io/api')?.trim();
if (examples === undefined) {
  console.warn('Without Go and the modules of Kubernetes, the tests of every field do NOT run.');
}

/** As kubectl, the package leaves out which manager set which field. */
function withoutManagers(json: string): { readonly metadata?: { readonly uid?: string } } {
  return JSON.parse(json, (name, value) => (name === 'managedFields' ? undefined : value));
}

describe.runIf(examples !== undefined)('every field of every kind', () => {
  const folder = join(examples ?? '', 'testdata/HEAD');
  let stored: readonly { readonly name: string; readonly value: Uint8Array; readonly json: object }[] = [];

  beforeAll(() => {
    stored = readdirSync(folder)
      .filter((name) => name.endsWith('.pb'))
      .map((name) => ({
        name,
        value: Uint8Array.from(readFileSync(join(folder, name))),
        json: withoutManagers(readFileSync(join(folder, name.replace(/pb$/, 'json')), 'utf8')),
      }))
      // Others are only sent, never stored.
      .filter(({ json, value }) => 'metadata' in json && openObject(value).fields.length > 1);
    expect(stored.length).toBeGreaterThan(100);
  });

  it('is shown as Kubernetes shows it, and keeps its bytes', () => {
    for (const { name, value, json } of stored) {
      const yaml = objectToYaml(value) ?? '';
      expect(parse(yaml), name).toEqual(json);
      expect(yamlToObject(yaml, value), name).toEqual(value);
    }
  });

  it('can be written anew', () => {
    for (const { name, value } of stored) {
      const { fields, message } = openObject(value);
      const object = decodeMessage(message, fields);
      const written = encodeMessage(new Uint8Array(0), object, fields, []);
      expect(decodeMessage(written, fields), name).toEqual(object);
    }
  });

  // With an empty cache, Go first compiles Kubernetes' types for minutes.
  it('is in the table, which is as the generator writes it', { timeout: 15 * 60_000 }, () => {
    expect(go('run', '.')).toBe(readFileSync(new URL('gen/field-table.ts', import.meta.url), 'utf8'));
  });
});
