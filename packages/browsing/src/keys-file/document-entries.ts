import { toBase64 } from '../base64.ts';
import type { Document, Part } from './documents.ts';
import { bytesOf, type Encoding, encodingOf, type FoundEntry, Mistake, quoted } from './entry.ts';

type Fields = ReadonlyMap<string, Part>;

const rowNames = ['key', 'value', 'encoding'];
const responseNames = ['header', 'encoding', 'kvs', 'more', 'count'];
const pairNames = ['key', 'value', 'create_revision', 'mod_revision', 'version', 'lease'];

/**
 * The entries of a document: a single exported key, or a response that `get` has printed. A response in JSON is in
 * base64, as etcdctl prints it, unless it names another encoding.
 */
export function documentEntries({ root, isJson }: Document): FoundEntry[] {
  if (root.kind === 'list') return root.items.flatMap((item) => documentEntries({ root: item, isJson }));
  const isRow = root.kind === 'fields' && root.fields.has('key');
  const fields = fieldsOf(root, isRow ? rowNames : responseNames);
  const named = fields.get('encoding');
  const declared = named && encodingOf(textOf(named, 'the encoding'), named.offset);
  if (isRow) return [entryOf(root.offset, fields, declared ?? 'text', false)];

  const list = fields.get('kvs');
  if (list === undefined && fields.has('header')) return [];
  if (list?.kind !== 'list') throw new Mistake((list ?? root).offset, 'kvs must be a list of keys with their values');
  const pairs = list.items.map((item) => ({ offset: item.offset, fields: fieldsOf(item, pairNames) }));
  // `{ base64: … }` only occurs where all else is text.
  const hasWrapped = pairs.some((pair) => [...pair.fields.values()].some((part) => wrapped(part) !== undefined));
  const encoding = declared ?? (isJson && !hasWrapped ? 'base64' : 'text');
  // etcdctl leaves out an empty value, and with --keys-only all values. What names its encoding leaves out none.
  const omitsEmpty = declared === undefined && pairs.some((pair) => pair.fields.has('value'));
  const entries = pairs.map((pair) =>
    entryOf(pair.offset, pair.fields, encoding, omitsEmpty && pair.fields.has('version')),
  );
  const [first] = entries;
  if (first && declared === undefined && encoding === 'base64' && entries.every(mayBeText)) {
    const problem = `${quoted(toBase64(first.key))} may be text or base64`;
    throw new Mistake(first.offset, `${problem}: add "encoding": "text" or "encoding": "base64" beside "kvs"`);
  }
  return entries;
}

/**
 * Earlier releases printed `--decode` without naming the encoding, and `/app/env` is valid base64. It is in doubt if a
 * key was written like a path or a word, is binary when decoded, and nothing is padded.
 */
function mayBeText({ key, value }: FoundEntry): boolean {
  const isName = /^(\/[A-Za-z][/A-Za-z\d]*|[a-z][/a-z\d]*)$/.test(toBase64(key));
  return isName && value.length % 3 === 0 && new TextDecoder().decode(key).includes('\ufffd');
}

function entryOf(offset: number, fields: Fields, encoding: Encoding, mayLackValue: boolean): FoundEntry {
  const [key, value] = [fields.get('key'), fields.get('value')];
  if (key === undefined) throw new Mistake(offset, 'the key is missing');
  if (value === undefined && !mayLackValue) {
    throw new Mistake(
      offset,
      'the value is missing, as in the output of get --keys-only. If it is empty, write "" or export with -w yaml',
    );
  }
  return {
    offset: key.offset,
    key: bytesIn(key, 'the key', encoding),
    value: value === undefined ? new Uint8Array(0) : bytesIn(value, 'the value', encoding),
  };
}

function bytesIn(part: Part, what: string, encoding: Encoding): FoundEntry['key'] {
  const inner = wrapped(part);
  if (inner !== undefined) return bytesOf(textOf(inner, 'base64'), 'base64', inner.offset);
  const advice = '. To write keys and values as text, export with -w yaml. If all are text, add "encoding": "text"';
  if (part.kind === 'literal' && encoding === 'base64')
    throw new Mistake(part.offset, `${part.text} is not base64${advice}`);
  return bytesOf(textOf(part, what), encoding, part.offset, advice);
}

/** The inside of `{ base64: … }`. */
function wrapped(part: Part): Part | undefined {
  return part.kind === 'fields' && part.fields.size === 1 ? part.fields.get('base64') : undefined;
}

function textOf(part: Part, what: string): string {
  // Programs such as jq write `null` for a field that is missing.
  if (part.kind === 'text' || (part.kind === 'literal' && part.text !== 'null')) return part.text;
  throw new Mistake(part.offset, `${what} must be text: put it in quotes`);
}

function fieldsOf(part: Part, names: readonly string[]): Fields {
  const expected = `the fields here are ${names.join(', ')}`;
  if (part.kind !== 'fields') throw new Mistake(part.offset, `this has no fields: ${expected}`);
  for (const [name, { offset }] of part.fields) {
    if (!names.includes(name)) throw new Mistake(offset, `${quoted(name)} is an unknown field: ${expected}`);
  }
  return part.fields;
}
