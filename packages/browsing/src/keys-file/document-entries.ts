import { toBase64 } from '../base64.ts';
import type { Document, Part } from './documents.ts';
import {
  bytesOf,
  type Encoding,
  encodingOf,
  type FoundEntry,
  leaseOf,
  Mistake,
  quoted,
  type ReadOptions,
} from './entry.ts';

type Fields = ReadonlyMap<string, Part>;

/** A key, its value and what the file says about them. */
interface Pair {
  readonly offset: number;
  readonly fields: Fields;
}

const responseNames = ['header', 'encoding', 'kvs', 'more', 'count'];
const storedNames = ['create_revision', 'mod_revision', 'version', 'lease'];
const pairNames = ['key', 'value', ...storedNames];

/** A map with one of these is a response, a misspelt entry or a Kubernetes object, and not a map of keys. */
const reservedNames = /^(key|value|kvs|header|apiVersion)$/i;

/**
 * The entries of documents: responses that `get` has printed, their `kvs` in a list or one by one, exported keys, or
 * maps from keys to values. JSON with the fields of a response is in base64, as etcdctl prints it, unless it or the
 * user names another encoding.
 */
export function documentEntries(documents: readonly Document[], options: ReadOptions): FoundEntry[] {
  const entries: FoundEntry[][] = [];
  const loose: Pair[] = [];
  const add = (part: Part, isJson: boolean): void => {
    if (part.kind === 'list') {
      for (const item of part.items) add(item, isJson);
    } else if (part.kind === 'fields' && part.fields.has('key')) {
      const pair = { offset: part.offset, fields: fieldsOf(part, [...pairNames, 'encoding']) };
      const encoding = encodingIn(pair.fields);
      if (encoding === undefined && storedNames.some((name) => pair.fields.has(name))) loose.push(pair);
      else entries.push([entryOf(pair, encoding ?? options.encoding, false)]);
    } else {
      entries.push(responseEntries(part, isJson, options));
    }
  };
  for (const { root, isJson } of documents) {
    if (root.kind === 'fields' && isMapOfKeys(root.fields)) entries.push(mapEntries(root, options));
    else add(root, isJson);
  }
  const isJson = documents.every((document) => document.isJson);
  return [...entries.flat(), ...storedEntries(loose, undefined, isJson, options)];
}

function isMapOfKeys(fields: Fields): boolean {
  const names = [...fields.keys()];
  return !names.some((name) => reservedNames.test(name)) && names.some((name) => !responseNames.includes(name));
}

/** What etcdctl prints on stderr, and the errors of the JSON gateway, have the shape of a map too. */
function isFailure(map: Fields): boolean {
  const has = (...names: string[]) => names.every((name) => map.has(name));
  const isStatus = [...map.keys()].every((name) => ['error', 'code', 'message', 'details'].includes(name));
  return (map.size === 1 && has('Error')) || (isStatus && has('code', 'message')) || has('level', 'ts', 'msg');
}

function mapEntries({ offset: start, fields: map }: Pair, { encoding }: ReadOptions): FoundEntry[] {
  if (isFailure(map)) {
    throw new Mistake(start, 'this is an error or a line of a log: export the keys again, without 2>&1');
  }
  return [...map].map(([text, value]) => {
    const { offset } = value;
    const fields = new Map<string, Part>().set('key', { offset, kind: 'text', text }).set('value', value);
    return entryOf({ offset, fields }, encoding, false);
  });
}

function responseEntries(root: Part, isJson: boolean, options: ReadOptions): FoundEntry[] {
  const fields = fieldsOf(root, responseNames);
  const [list, more] = [fields.get('kvs'), fields.get('more')];
  if (list === undefined && fields.has('header')) return [];
  if (list?.kind !== 'list') throw new Mistake((list ?? root).offset, 'kvs must be a list of keys with their values');
  // `get` prints the count last. Unlike JSON, YAML is still valid when it is cut off inside a value.
  if (!isJson && fields.has('header') && fields.has('encoding') && !fields.has('count')) {
    const remedy = 'Export the keys again, or delete the header if you have shortened the file yourself';
    throw new Mistake((list.items.at(-1) ?? list).offset, `the file is cut off: it lacks the line "count:". ${remedy}`);
  }
  if (more !== undefined && 'text' in more && more.text.toLowerCase() === 'true') {
    options.warn?.(
      'The file says "more": true, so it has only the first keys of its range. Export it without --limit.',
    );
  }
  const pairs = list.items.map((item) => ({ offset: item.offset, fields: fieldsOf(item, pairNames) }));
  return storedEntries(pairs, encodingIn(fields), isJson, options);
}

/** The entries in the `kvs` of a response. */
function storedEntries(
  pairs: readonly Pair[],
  declared: Encoding | undefined,
  isJson: boolean,
  options: ReadOptions,
): FoundEntry[] {
  // `{ base64: … }` only occurs where all else is text.
  const hasWrapped = pairs.some((pair) => [...pair.fields.values()].some((part) => wrapped(part) !== undefined));
  const known = declared ?? options.encoding ?? (hasWrapped ? 'text' : undefined);
  const encoding = known ?? (isJson ? 'base64' : undefined);
  // etcdctl leaves out an empty value, and with --keys-only all values. What names its encoding leaves out none.
  const omitsEmpty = declared === undefined && pairs.some((pair) => pair.fields.has('value') && !hasNullValue(pair));
  const entries = pairs.map((pair) => {
    if (!hasNullValue(pair)) return entryOf(pair, encoding, omitsEmpty && pair.fields.has('version'));
    const fields = new Map([...pair.fields].filter(([name]) => name !== 'value'));
    return entryOf({ ...pair, fields }, encoding, omitsEmpty);
  });
  const [first] = entries;
  if (first && known === undefined && encoding === 'base64' && entries.every(mayBeText)) {
    const problem = `${quoted(toBase64(first.key))} may be text or base64`;
    throw new Mistake(first.offset, `${problem}: add "encoding": "text" or "encoding": "base64" beside "kvs"`, true);
  }
  return entries;
}

/** That is what jq makes of a value that is left out. */
function hasNullValue({ fields }: Pair): boolean {
  const value = fields.get('value');
  return value?.kind === 'literal' && value.text === 'null';
}

function encodingIn(fields: Fields): Encoding | undefined {
  const named = fields.get('encoding');
  return named && encodingOf(textOf(named, 'the encoding'), named.offset);
}

/**
 * People decode etcdctl's JSON with jq, and `/app/env` is still valid base64. So a key is in doubt if it looks like a
 * path, or like a word whose value has no padding, and is binary when decoded.
 */
function mayBeText({ key, value }: FoundEntry): boolean {
  const text = toBase64(key);
  const isName = /^\/[A-Za-z][/A-Za-z\d]*$/.test(text) || (/^[a-z][/a-z\d]*$/.test(text) && value.length % 3 === 0);
  return isName && new TextDecoder().decode(key).includes('\ufffd');
}

function entryOf({ offset, fields }: Pair, known: Encoding | undefined, mayLackValue: boolean): FoundEntry {
  const [key, value] = [fields.get('key'), fields.get('value')];
  const encoding = known ?? 'text';
  if (key === undefined) throw new Mistake(offset, 'the key is missing');
  if (value === undefined && !mayLackValue) {
    throw new Mistake(
      offset,
      'the value is missing, as in the output of get --keys-only. If it is empty, write "" or export with -w yaml',
    );
  }
  return {
    offset: key.offset,
    isAssumedText: known === undefined && wrapped(key) === undefined,
    lease: leaseIn(fields),
    key: bytesIn(key, 'the key', encoding),
    value: value === undefined ? new Uint8Array(0) : bytesIn(value, 'the value', encoding),
  };
}

/** A response leaves out the lease of a key that has none. A file that somebody has written says nothing by that. */
function leaseIn(fields: Fields): bigint | undefined {
  const lease = fields.get('lease');
  if (lease !== undefined) return leaseOf('text' in lease ? lease.text : textOf(lease, 'the lease'), lease.offset);
  return ['create_revision', 'mod_revision', 'version'].every((name) => fields.has(name)) ? 0n : undefined;
}

function bytesIn(part: Part, what: string, encoding: Encoding): FoundEntry['key'] {
  const inner = wrapped(part);
  if (inner !== undefined) return bytesOf(textOf(inner, 'base64'), 'base64', inner.offset);
  const advice = '. To write keys and values as text, export with -w yaml';
  if (part.kind === 'literal' && encoding === 'base64')
    throw new Mistake(part.offset, `${part.text} is not base64${advice}`, true);
  return bytesOf(textOf(part, what), encoding, part.offset, advice);
}

/** The inside of `{ base64: … }`. */
function wrapped(part: Part): Part | undefined {
  return part.kind === 'fields' && part.fields.size === 1 ? part.fields.get('base64') : undefined;
}

function textOf(part: Part, what: string): string {
  // Programs such as jq write `null` for a field that is missing.
  if (part.kind === 'text' || (part.kind === 'literal' && part.text !== 'null')) return part.text;
  const found = part.kind === 'literal' ? 'null' : part.kind === 'list' ? 'a list' : 'a map';
  const remedy =
    found === 'null'
      ? 'If it is empty, write "", or (.value // "") in jq'
      : 'Write nested keys in full, such as "/a/b", and a document as one string, in YAML after |';
  throw new Mistake(part.offset, `${what} must be text, not ${found}${what === 'the value' ? `. ${remedy}` : ''}`);
}

function fieldsOf(part: Part, names: readonly string[]): Fields {
  const expected = `the fields here are ${names.join(', ')}`;
  if (part.kind !== 'fields') throw new Mistake(part.offset, `this has no fields: ${expected}`);
  for (const [name, { offset }] of part.fields) {
    if (!names.includes(name)) throw new Mistake(offset, `${quoted(name)} is an unknown field: ${expected}`);
  }
  return part.fields;
}
