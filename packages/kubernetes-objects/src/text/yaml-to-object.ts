import {
  type Document,
  isCollection,
  isMap as isMapNode,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseDocument,
  type Scalar,
  visit,
} from 'yaml';
import { type Path, ValueError } from '../fields/value-error.ts';
import { replaceJsonObject } from '../stored/json-object.ts';
import { isProtobufObject } from '../stored/stored-form.ts';
import { openObject, replaceObject } from '../stored/stored-object.ts';
import { isMap, type Json } from './json.ts';
import { plainValue } from './plain-value.ts';

/** Edited YAML that cannot be stored. The message names the line and the field. */
export class ObjectYamlError extends Error {
  readonly code = 'INVALID_OBJECT';
  /** Beginning with 1. */
  readonly line: number;

  constructor(line: number, problem: string) {
    super(`line ${line}: ${problem}`);
    this.name = 'ObjectYamlError';
    this.line = line;
  }
}

/**
 * Encodes an edited object for the store. What is as in `before` keeps its bytes, and so do fields that the YAML does
 * not show.
 *
 * @param before the stored value that `objectToYaml` has shown
 * @throws ObjectYamlError if it is not YAML, or if a value does not fit its field
 */
export function yamlToObject(yaml: string, before: Uint8Array): Uint8Array<ArrayBuffer> {
  const { object, document, fail } = readObjectYaml(yaml);
  try {
    return isProtobufObject(before) ? replaceObject(openObject(before), object) : replaceJsonObject(before, object);
  } catch (reason) {
    if (!(reason instanceof ValueError)) throw reason;
    const { offset, node } = placeOf(document, reason.path);
    // Quotes go around what was typed: `0400`, not the 256 that it means.
    const typed = isScalar(node) ? node.source : undefined;
    return fail(
      offset,
      reason.message.replace(/(?<=must be text: write ")[^"]*(?="$)/, (value) => typed ?? value),
    );
  }
}

/** Parses YAML as kubectl does. `fail` throws an `ObjectYamlError` for a position in the text. */
export function readObjectYaml(yaml: string) {
  const lines = new LineCounter();
  const document = parseDocument(yaml, {
    lineCounter: lines,
    // All scalars are text at first; see `scalarValue`.
    schema: 'failsafe',
    resolveKnownTags: false,
    merge: true,
    prettyErrors: false,
    // The parser compares each name with each other, which takes a minute for a map of 20,000.
    uniqueKeys: false,
  });
  const fail = (offset: number | undefined, problem: string): never => {
    throw new ObjectYamlError(lines.linePos(offset ?? 0).line, problem);
  };
  // A warning means that something was ignored, such as a tag.
  const [error] = [...document.errors, ...document.warnings];
  if (error !== undefined) fail(error.pos[0], error.message);
  visit(document, {
    Scalar: (role, node) => {
      node.value = scalarValue(node, role === 'key', (problem) => fail(node.range?.[0], problem));
    },
  });
  visit(document, {
    Map: (_, { items }) => {
      const names = new Set<string>();
      for (const { key } of items) {
        if (isCollection(key)) fail(key.range?.[0], 'a name must be text: write text with braces in quotes');
        if (!isScalar(key)) continue;
        const name = String(key.value);
        if (names.has(name)) fail(key.range?.[0], `${name} is there twice`);
        names.add(name);
      }
    },
    // A host such as *.example.com looks like a reference.
    Alias: (_, alias) => {
      if (alias.resolve(document) === undefined) fail(alias.range?.[0], `write "*${alias.source}", with quotes`);
    },
  });
  let object: Json;
  try {
    object = toJson(document.toJS({ mapAsMap: true }));
  } catch (reason) {
    // References that contain themselves, or that cannot be merged.
    return fail(0, (reason as Error).message);
  }
  if (!isMap(object)) throw new ObjectYamlError(1, 'this must be a Kubernetes object');
  return { object, document, fail };
}

/** Reads a name or a value as kubectl does. */
function scalarValue({ value: text, type, tag }: Scalar, isName: boolean, fail: (problem: string) => never): unknown {
  // The name `<<` is a symbol.
  if (typeof text !== 'string') return text;
  if (!text.isWellFormed()) fail('the text has half of a surrogate pair');
  const value = type === 'PLAIN' && tag === undefined ? plainValue(text) : text;
  // A name such as 1.10 would become another one, and JSON has no infinity.
  const isLost = isName
    ? value === null || (typeof value !== 'boolean' && String(value) !== text)
    : typeof value === 'number' && !Number.isFinite(value);
  if (isLost) fail(`write "${text}", with quotes`);
  return isName ? String(value) : value;
}

function toJson(value: unknown): Json {
  if (Array.isArray(value)) return value.map(toJson);
  if (value instanceof Map) return new Map(Array.from(value, ([name, member]) => [String(name), toJson(member)]));
  return (value ?? null) as Json;
}

/** A value, and where it begins: at its name, or at the innermost value around it that exists. */
function placeOf(document: Document.Parsed, path: Path): { readonly offset: number; readonly node: unknown } {
  let node: unknown = document.contents;
  let offset = 0;
  for (const part of path) {
    const pair = isMapNode(node)
      ? node.items.find(({ key }) => isScalar(key) && String(key.value) === part)
      : undefined;
    const start: unknown = isSeq(node) ? node.items[Number(part)] : pair?.key;
    if (!isNode(start)) break;
    offset = start.range?.[0] ?? offset;
    node = pair === undefined ? start : pair.value;
  }
  return { offset, node };
}
