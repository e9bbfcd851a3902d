import { turnKnobs } from '@quorate/ports';
import { SeededRandom } from '@quorate/ports/simulated';
import { expect, it, onTestFinished, vi } from 'vitest';
import { IndexBuilder } from './index-builder.ts';
import { KeyEntries } from './key-entries.ts';
import type { TreeIndex } from './tree-index.ts';

const bytes = (text: string) => Buffer.from(text, 'latin1');

function build(builder: IndexBuilder): TreeIndex {
  for (const slices = builder.build(); ;) {
    const { done, value } = slices.next();
    if (done === true) return value as TreeIndex;
  }
}

function keysOf(index: TreeIndex): string[] {
  const keys: string[] = [];
  index.visit(new Uint8Array(0), undefined, (entry) => keys.push(show(index, entry)) > 0);
  return keys;
}

const show = (index: TreeIndex, entry: number) => Buffer.from(index.entries.key(entry)).toString('latin1');

/** Keys that end in zeros, contain each other, or share their first words: each once, in no particular order. */
const awkward = [
  'b\0',
  'a',
  'b',
  'a\0\0\0\0\0',
  'a\0\0\0',
  'abcdefgh',
  'a\0\0\0\0',
  'abcd',
  'a\0',
  '\xff',
  'abcdefg\xff',
  ' ',
];

/** Entries for a slice: so few that every group is sorted in slices, and so many that none is. */
const sliceSizes = [4, 20_000];

function sortInSlicesOf(entries: number): void {
  turnKnobs((name) => (name === 'indexSortEntries' ? entries : undefined));
  onTestFinished(() => turnKnobs());
}

it.each(sliceSizes)('keys are in the order of their bytes, whatever they end in (slices of %i)', (entries) => {
  sortInSlicesOf(entries);
  const builder = new IndexBuilder();
  for (const [at, key] of awkward.entries())
    builder.add(bytes(`-${key}-`), 1, key.length + 1, at + 2, 0, false, at + 2, 1, 9);
  const index = build(builder);
  expect(keysOf(index)).toEqual(awkward.toSorted());
  expect([index.live, index.size]).toEqual([awkward.length, awkward.length]);
  for (const key of awkward) expect(show(index, index.find(bytes(key)))).toBe(key);
});

it('an index without keys can be filled', () => {
  const index = build(new IndexBuilder());
  expect([keysOf(index), index.live]).toEqual([[], 0]);
  index.add(bytes('a'), 2, 0, 2, 1);
  expect(keysOf(index)).toEqual(['a']);
});

/**
 * So many keys that the table of hints grows several times and forgets them. They then have several entries until the
 * end.
 */
it.each(sliceSizes)('every key has its whole history, as if it had been written singly (slices of %i)', (size) => {
  sortInSlicesOf(size);
  const random = new SeededRandom(7);
  const builder = new IndexBuilder();
  const histories = new Map<string, { main: number; isAlive: boolean }[]>();
  for (let main = 2; main < 40_000; main++) {
    const key = `${'/prefix'.repeat(random.below(3))}/${random.below(8_000)}`;
    const history = histories.get(key) ?? [];
    histories.set(key, history);
    // The first record of a key may be a tombstone, because earlier ones may have been compacted.
    const isAlive = history.at(-1)?.isAlive === false || random.below(4) > 0;
    history.push({ main, isAlive });
    builder.add(bytes(key), 0, key.length, main, main % 3, !isAlive, isAlive ? 1 : 0, isAlive ? main : 0, main);
  }
  const index = build(builder);
  const { entries } = index;
  expect(keysOf(index)).toEqual([...histories.keys()].sort());
  expect(index.live).toBe([...histories.values()].filter((history) => history.at(-1)?.isAlive).length);
  for (const [key, history] of histories) {
    const entry = index.find(bytes(key));
    const found = Array.from({ length: entries.count(entry) }, (_, at) => ({
      main: entries.mainAt(entry, at),
      isAlive: !entries.isTombstoneAt(entry, at),
    }));
    expect(found).toEqual(history);
    const last = history.at(-1);
    expect([entries.version(entry), entries.sub(entry), entries.valueBytes(entry)]).toEqual([
      last?.isAlive ? last.main : 0,
      (last?.main ?? 0) % 3,
      last?.main,
    ]);
  }
  // The tree goes on as one to which the keys were added singly.
  for (const key of ['/0', '/prefix/1', '/zzz'])
    if (index.find(bytes(key)) === 0) index.add(bytes(key), 50_000, 0, 50_000, 1);
  for (const key of histories.keys()) {
    const entry = index.findAlive(bytes(key));
    if (entry !== 0) index.delete(entry, 60_000, 0);
  }
  expect(index.count(new Uint8Array(0), undefined, 60_000).keys).toBe(index.live);
  for (const slices = index.compact(70_000); slices.next().done !== true;);
  expect(keysOf(index)).toHaveLength(index.live);
});

it('no slice builds more than a part of the tree', () => {
  const builder = new IndexBuilder();
  const count = 60_000;
  for (let at = 0; at < count; at++) builder.add(bytes(`${at}`.padStart(5)), 0, 5, at + 2, 0, false, at + 2, 1, 9);
  const setLeaf = vi.spyOn(KeyEntries.prototype, 'setLeaf');
  onTestFinished(() => setLeaf.mockRestore());
  const placed: number[] = [];
  for (let slices = builder.build(), isDone = false; !isDone; setLeaf.mockClear()) {
    isDone = slices.next().done === true;
    placed.push(setLeaf.mock.calls.length);
  }
  expect(placed.reduce((sum, entries) => sum + entries)).toBe(count);
  expect(Math.max(...placed)).toBeLessThan(count / 2);
});
