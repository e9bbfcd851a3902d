import { Document, visit } from 'yaml';
import { decodeJsonObject } from '../stored/json-object.ts';
import { isKubernetesObject } from '../stored/object-metadata.ts';
import { encryptionOf, isProtobufObject } from '../stored/stored-form.ts';
import { decodeObject, openObject } from '../stored/stored-object.ts';
import { plainValue } from './plain-value.ts';

/** The library leaves these as they are, but kubectl refuses them or takes them for line breaks. */
const unprintable = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;

/**
 * Shows a stored object as `kubectl get -o yaml` does. Instead of an encrypted one, there is a
 * comment that says so.
 *
 * @returns `undefined` for other values, and for damaged objects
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
    // Other parsers of YAML 1.1 also take `1:30` and dates for something else than text.
    const document = new Document(object, { sortMapEntries: true, aliasDuplicateObjects: false, compat: 'yaml-1.1' });
    visit(document, {
      Scalar: (_, node) => {
        if (typeof node.value === 'string' && needsQuotes(node.value)) node.type = 'QUOTE_DOUBLE';
      },
    });
    const yaml = document
      .toString({ indentSeq: false, lineWidth: 0, blockQuote: 'literal' })
      .replace(unprintable, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
    return unknownFields === 0
      ? yaml
      : `# Fields that are unknown here, and so not shown, but kept: ${unknownFields}\n${yaml}`;
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Text that would be read as something else. In a block, blank lines would lose their spaces. */
function needsQuotes(text: string): boolean {
  return plainValue(text) !== text || /^(\s*$|<<$|\n*\t)/.test(text) || text.search(unprintable) >= 0;
}
