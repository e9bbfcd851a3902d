import { afterEach, expect, it, vi } from 'vitest';
import { type Bytes, prefixEnd, utf8 } from '../gateway/bytes.ts';
import { keyText } from '../gateway/visible-text.ts';
import { type LevelEntry, type LevelQuery, levelInside, listLevel } from './list-level.ts';
import { serveKeys } from './testdata/serve-keys.ts';

afterEach(() => vi.unstubAllGlobals());

/** The level below a prefix. Without a separator, it is a flat list. */
function level(prefix: string, separator = '/'): LevelQuery {
  const bytes = utf8(prefix);
  const end = prefixEnd(bytes);
  return {
    prefix: bytes,
    from: bytes,
    end,
    separator: separator === '' ? undefined : separator.charCodeAt(0),
    revision: 0,
  };
}

function describeEntry(entry: LevelEntry): string {
  return entry.kind === 'key' ? keyText(entry.keyValue.key) : `${keyText(entry.prefix)} (${entry.count})`;
}

async function listAll(query: LevelQuery): Promise<string[]> {
  const found: string[] = [];
  for (let from: Bytes | undefined = query.from; from !== undefined;) {
    const page = await listLevel({ ...query, from }, new AbortController().signal);
    found.push(...page.entries.map(describeEntry));
    from = page.next;
  }
  return found;
}

const numbered = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, i) => `${prefix}${String(i).padStart(5, '0')}`);

it('keys after the next separator form a folder with a count', async () => {
  serveKeys(['/a/1', '/a/2', '/b', '/c/d/e', 'x', 'x/1']);
  expect(await listAll(level(''))).toEqual(['/a/ (2)', '/b', '/c/ (1)', 'x', 'x/ (1)']);
  expect(await listAll(level('/a/'))).toEqual(['/a/1', '/a/2']);
  expect(await listAll(level('/c/'))).toEqual(['/c/d/ (1)']);
});

it('long folders are skipped without reading their keys', async () => {
  const served = serveKeys([...numbered('/a/', 5000), '/b', ...numbered('/c/', 3000), ...numbered('/d/', 10)]);
  expect(await listAll(level(''))).toEqual(['/a/ (5000)', '/b', '/c/ (3000)', '/d/ (10)']);
  expect(served.requests).toBe(3);
});

it('a folder can be the last entry in the store', async () => {
  serveKeys(numbered('/a/', 5000));
  expect(await listAll(level(''))).toEqual(['/a/ (5000)']);
  expect(await listAll(level('/'))).toEqual(['/a/ (5000)']);
});

it('pages follow each other without gaps or repeats', async () => {
  const keys = [...numbered('k', 350), ...numbered('m/', 450), ...numbered('n', 250)];
  serveKeys(keys);
  expect(await listAll(level('', ''))).toEqual(keys);
  expect(await listAll(level(''))).toEqual([...numbered('k', 350), 'm/ (450)', ...numbered('n', 250)]);
});

it('many long folders also fill pages', async () => {
  const folders = numbered('f', 105).map((name) => `${name}/`);
  serveKeys(folders.flatMap((folder) => numbered(folder, 201)));
  expect(await listAll(level(''))).toEqual(folders.map((folder) => `${folder} (201)`));
});

it('a folder that a range cuts shows only the keys of the range', async () => {
  serveKeys(['/a/1', '/a/2', '/a/3', '/a/4', '/b/1']);
  const range = { ...level(''), from: utf8('/a/2'), end: utf8('/a/4') };
  expect(await listAll(range)).toEqual(['/a/ (2)']);
  expect(await listAll(levelInside(range, utf8('/a/')))).toEqual(['/a/2', '/a/3']);
  expect(await listAll(levelInside({ ...range, end: Uint8Array.of(0) }, utf8('/a/')))).toEqual([
    '/a/2',
    '/a/3',
    '/a/4',
  ]);
  expect(await listAll(levelInside({ ...range, end: utf8('/c') }, utf8('/b/')))).toEqual(['/b/1']);
});

it('an empty store is an empty page', async () => {
  serveKeys([]);
  expect(await listAll(level(''))).toEqual([]);
});
