import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KeyEntries } from './key-entries.ts';
import { OrderedTree } from './ordered-tree.ts';

type Step = { readonly kind: 'write' | 'kill' | 'remove'; readonly key: number };

const step: fc.Arbitrary<Step> = fc.record({
  kind: fc.constantFrom('write', 'write', 'write', 'kill', 'remove'),
  key: fc.nat(400),
});

const keyName = (key: number) => `key/${key % 7}/${key}`;

const keyBytes = (name: string) => Buffer.from(name, 'latin1');

interface Run {
  readonly keys: KeyEntries;
  readonly tree: OrderedTree;
  /** The simplest model of the same content. */
  readonly entries: Map<string, number>;
  readonly revision: number;
}

function run(steps: readonly Step[]): Run {
  const keys = new KeyEntries();
  const tree = new OrderedTree(keys);
  const entries = new Map<string, number>();
  let revision = 1;
  for (const { kind, key } of steps) {
    const name = keyName(key);
    const entry = entries.get(name);
    revision++;
    if (kind === 'write' && entry === undefined) {
      entries.set(name, add(keys, tree, name, revision));
    } else if (kind === 'write' && entry !== undefined) {
      const liveChange = keys.isDeleted(entry) ? 1 : 0;
      keys.write(entry, revision, 0, keys.created(entry) || revision, keys.version(entry) + 1);
      tree.wrote(entry, liveChange);
    } else if (kind === 'kill' && entry !== undefined && !keys.isDeleted(entry)) {
      keys.delete(entry, revision, 0);
      tree.wrote(entry, -1);
    } else if (kind === 'remove' && entry !== undefined && keys.isDeleted(entry)) {
      tree.remove(entry);
      keys.free(entry);
      entries.delete(name);
    }
  }
  return { keys, tree, entries, revision };
}

function add(keys: KeyEntries, tree: OrderedTree, name: string, revision: number): number {
  keys.seek(keyBytes(name), 0, name.length);
  const entry = keys.create(revision, 0, revision, 1);
  tree.add(entry);
  return entry;
}

function namesIn({ keys, tree }: Pick<Run, 'keys' | 'tree'>, start: string, end: string | undefined): string[] {
  const names: string[] = [];
  const last = end === undefined ? undefined : keyBytes(end);
  tree.visit(keyBytes(start), last, (entry) => names.push(Buffer.from(keys.key(entry)).toString('latin1')) > 0);
  return names;
}

it('entries are in key order after any additions and removals', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 1_500, size: 'max' }), fc.nat(400), fc.nat(400), (steps, from, to) => {
      const ran = run(steps);
      const { keys, tree, entries } = ran;
      const [start, end] = [keyName(from), keyName(to)];
      const expected = [...entries.keys()].sort();
      expect(namesIn(ran, start, end)).toEqual(expected.filter((key) => key >= start && key < end));
      expect(namesIn(ran, '', undefined)).toEqual(expected);
      expect(tree.size).toBe(expected.length);
      for (const name of [start, end]) {
        keys.seek(keyBytes(name), 0, name.length);
        expect(tree.find()).toBe(entries.get(name) ?? 0);
      }
    }),
    { numRuns: 60 },
  );
});

it('keys are counted at any revision', async () => {
  await fc.assert(
    fc.property(
      fc.array(step, { maxLength: 1_500, size: 'max' }),
      fc.nat(400),
      fc.option(fc.nat(400)),
      fc.nat(1_500),
      (steps, from, to, back) => {
        const { keys, tree, entries, revision } = run(steps);
        const start = keyName(from);
        const end = to === null ? undefined : keyName(to);
        for (const at of [revision, Math.max(1, revision - back), 1]) {
          const expected = [...entries].filter(
            ([name, entry]) => name >= start && (end === undefined || name < end) && keys.isAliveAt(entry, at),
          );
          const last = end === undefined ? undefined : keyBytes(end);
          expect(tree.count(keyBytes(start), last, at)).toBe(expected.length);
        }
        expect(tree.live).toBe([...entries.values()].filter((entry) => !keys.isDeleted(entry)).length);
      },
    ),
    { numRuns: 60 },
  );
});

it('adding keys in order and removing all of them keeps the tree consistent', () => {
  const keys = new KeyEntries();
  const tree = new OrderedTree(keys);
  const first = keyBytes('');
  const entries = Array.from({ length: 20_000 }, (_, i) => add(keys, tree, String(i).padStart(6, '0'), i + 2));
  expect(tree.count(first, undefined, 20_001)).toBe(20_000);
  expect(tree.count(first, undefined, 101)).toBe(100);
  for (const entry of entries) {
    keys.delete(entry, keys.main(entry) + 20_000, 0);
    tree.wrote(entry, -1);
    tree.remove(entry);
    keys.free(entry);
  }
  expect(tree.size).toBe(0);
  expect(tree.live).toBe(0);
  add(keys, tree, 'again', 50_000);
  expect(tree.count(first, undefined, 50_000)).toBe(1);
});

it.each([1, 2, 3])('keys that begin alike, end in zeros or contain each other are found (seed %i)', async (seed) => {
  const part = fc.constantFrom('\0', '\0', '\0\0\0', '\x01', '\x7f', '\x80', '\xff', '/registry/pods/');
  const sample = await fc.sample(fc.array(part, { minLength: 1, maxLength: 9 }), { seed, numRuns: 20_000 });
  const names = [...new Set(sample.map((parts) => parts.join('')))];
  const keys = new KeyEntries();
  const tree = new OrderedTree(keys);
  const entries = new Map<string, number>();
  const isWrong = (name: string) => {
    keys.seek(keyBytes(name), 0, name.length);
    return tree.find() !== (entries.get(name) ?? 0);
  };
  for (const share of [0.7, 0.05, 1, 0.1, 0, 0.5]) {
    for (const [index, name] of names.entries()) {
      const entry = entries.get(name);
      if (index < share * names.length) entries.set(name, entry ?? add(keys, tree, name, 2));
      else if (entry !== undefined) {
        keys.delete(entry, 3, 0);
        tree.wrote(entry, -1);
        tree.remove(entry);
        keys.free(entry);
        entries.delete(name);
      }
    }
    expect(namesIn({ keys, tree }, '', undefined)).toEqual([...entries.keys()].sort());
    expect(names.flatMap((name) => [name, `${name}\0`, name.slice(0, -1)]).filter(isWrong)).toEqual([]);
  }
});
