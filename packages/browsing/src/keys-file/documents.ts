import { createScanner, type Node as JsonNode, type ParseError, parseTree } from 'jsonc-parser';
import { isAlias, isMap, isNode, isScalar, isSeq, parseAllDocuments, type Document as YamlDocument } from 'yaml';
import { jsonReason } from '../json-problem.ts';
import { Mistake } from './entry.ts';

/** A part of a JSON or YAML document, and where it begins. */
export type Part = { readonly offset: number } & (
  | { readonly kind: 'text'; readonly text: string }
  /** A number, `true`, `false` or `null` in JSON, as it was typed. In YAML, these are text. */
  | { readonly kind: 'literal'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly Part[] }
  | { readonly kind: 'fields'; readonly fields: ReadonlyMap<string, Part> }
);

export interface Document {
  readonly root: Part;
  readonly isJson: boolean;
}

/** Deeper than the values of keys, nothing is read. This also ends references that contain themselves. */
const depthMax = 4;

/** Parses JSON documents that follow each other, such as one a line. */
export function* jsonDocuments(text: string): Generator<Document, void, undefined> {
  const scanner = createScanner(text, true);
  let [start, depth] = [0, 0];
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    const character = text.charAt(scanner.getTokenOffset());
    if ('{['.includes(character)) depth++;
    if ('}]'.includes(character)) depth--;
    if (depth > 4 * depthMax) throw new Mistake(scanner.getTokenOffset(), 'this is nested too deeply');
    if (depth > 0) continue;
    yield jsonDocument(text.slice(start, scanner.getPosition()), start);
    [start, depth] = [scanner.getPosition(), 0];
  }
  if (depth > 0) yield jsonDocument(text.slice(start).trimEnd(), start);
}

function jsonDocument(text: string, start: number): Document {
  const errors: ParseError[] = [];
  const tree = parseTree(text, errors, { disallowComments: true });
  const [error] = errors;
  if (error !== undefined || tree === undefined) {
    throw new Mistake(start + (error?.offset ?? 0), `this is not valid JSON: ${jsonReason(error?.error)}`);
  }
  const partOf = ({ type, offset: at, length, value, children = [] }: JsonNode): Part => {
    const offset = start + at;
    if (type === 'string') return { offset, kind: 'text', text: value };
    if (type === 'array') return { offset, kind: 'list', items: children.map(partOf) };
    if (type !== 'object') return { offset, kind: 'literal', text: text.slice(at, at + length) };
    return fieldsOf(
      offset,
      children.map((property) => property.children?.map(partOf) ?? []),
    );
  };
  return { root: partOf(tree), isJson: true };
}

/** Parses YAML documents. Every scalar is text, however it looks. */
export function* yamlDocuments(text: string): Generator<Document, void, undefined> {
  for (const document of parseAllDocuments(text.replace(/\r(?!\n)/g, '\n'), {
    schema: 'failsafe',
    prettyErrors: false,
    uniqueKeys: false,
  })) {
    // A warning means that a part was ignored, as `!important` is.
    const [problem] = [...document.errors, ...document.warnings];
    if (problem !== undefined) throw new Mistake(problem.pos[0], `this is not valid YAML: ${problem.message}`);
    const { contents } = document;
    if (contents === null || (isScalar(contents) && contents.value === '')) continue;
    // JSON stays what it is behind a comment or `---`.
    yield { root: yamlPart(document, contents, 0, 0), isJson: isMap(contents) && contents.flow === true };
  }
}

function yamlPart(document: YamlDocument, given: unknown, around: number, depth: number): Part {
  const offset = (isNode(given) ? given.range?.[0] : undefined) ?? around;
  const node = isAlias(given) ? given.resolve(document) : given;
  const inner = (part: unknown) => yamlPart(document, part, offset, depth + 1);
  if (depth > depthMax && !isScalar(node)) throw new Mistake(offset, 'this is nested too deeply: put text in quotes');
  if (isSeq(node)) return { offset, kind: 'list', items: node.items.map(inner) };
  if (isMap(node))
    return fieldsOf(
      offset,
      node.items.map(({ key, value }) => [inner(key), inner(value)]),
    );
  const scalar = isScalar(node) ? node : undefined;
  const isLost = scalar?.type === 'PLAIN' && scalar.value === '' && (scalar.anchor || /^\S/.test(scalar.comment ?? ''));
  if (node === undefined || isLost) throw new Mistake(offset, 'text that begins with #, & or * needs quotes');
  return { offset, kind: 'text', text: String(scalar?.value ?? '') };
}

function fieldsOf(offset: number, pairs: readonly (readonly Part[])[]): Part {
  const fields = new Map<string, Part>();
  for (const [name, value] of pairs) {
    if (name?.kind !== 'text' || value === undefined) throw new Mistake(offset, 'text with braces needs quotes');
    if (fields.has(name.text)) throw new Mistake(name.offset, `the field ${name.text} is there twice`);
    fields.set(name.text, { ...value, offset: name.offset });
  }
  return { offset, kind: 'fields', fields };
}
