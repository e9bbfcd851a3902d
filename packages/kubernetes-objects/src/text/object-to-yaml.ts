import { decodeJsonObject } from '../stored/json-object.ts';
import { isKubernetesObject } from '../stored/object-metadata.ts';
import { encryptionOf, isProtobufObject } from '../stored/stored-form.ts';
import { decodeObject, openObject } from '../stored/stored-object.ts';
import { checkedYaml, type YamlDialect } from './checked-yaml.ts';
import { plainValue } from './plain-value.ts';
import { readObjectYaml } from './yaml-to-object.ts';

/** The library leaves these as they are, but kubectl refuses them or takes them for line breaks. */
const unprintable = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;

const kubectl: YamlDialect = {
  // Other parsers of YAML 1.1 also take `1:30` and dates for something else than text.
  document: { sortMapEntries: true, compat: 'yaml-1.1' },
  layout: { indentSeq: false, blockQuote: 'literal' },
  needsQuotes: (text) => plainValue(text) !== text || /^(<<$|\n*\t)/.test(text) || text.search(unprintable) >= 0,
  finish: (yaml) =>
    yaml.replace(unprintable, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`),
  read: (yaml) => readObjectYaml(yaml).object,
};

/**
 * Shows a stored object as `kubectl get -o yaml` does. Instead of an encrypted one, there is a
 * comment that says so.
 *
 * @returns `undefined` for other values, for damaged objects, and if the YAML would not read back as the same object
 */
export function objectToYaml(value: Uint8Array): string | undefined {
  const encryption = encryptionOf(value);
  if (encryption !== undefined) return `# ${encryption}\n`;
  if (!isKubernetesObject(value)) return undefined;
  try {
    let unknownFields = 0;
    const object = isProtobufObject(value)
      ? decodeObject(openObject(value), () => unknownFields++)
      : decodeJsonObject(value);
    const yaml = checkedYaml(object, kubectl);
    return unknownFields === 0 || yaml === undefined
      ? yaml
      : `# Fields that are unknown here, and so not shown, but kept: ${unknownFields}\n${yaml}`;
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
