import { SeededRandom } from '@quorate/ports/simulated';
import type { Entry } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { fittingCount } from '../message/entry-size.ts';
import { members, snapshotOf } from '../testing/group.ts';
import { MemoryStorage } from './memory-storage.ts';

const noise = Uint8Array.from({ length: 300_000 }, (_, at) => (at * at + (at >> 8)) % 251);

const isSame = (left: Entry[], right: Entry[]) =>
  left.length === right.length &&
  left.every(({ type, term, index, data }, at) => {
    const other = right[at] as Entry;
    return type === other.type && term === other.term && index === other.index && !Buffer.compare(data, other.data);
  });

it.each([1, 2, 3, 4, 5])('a storage returns what was appended, whatever is committed and dropped (seed %i)', (seed) => {
  const random = new SeededRandom(seed);
  const storage = new MemoryStorage();
  const handedOut: [Entry[], Entry[]][] = [];
  let [model, compacted, term, copies] = [[] as Entry[], 0, 1, 0];
  const someIndex = () => compacted + 1 + random.below(model.length || 1);
  for (let step = 0; step < 2_000; step++) {
    const action = random.below(100);
    if (action < 55 || model.length === 0) {
      if (action < 3) term++;
      const index = action < 3 ? someIndex() : compacted + model.length + 1;
      const [from, length = 0] = [
        random.below(1_000),
        [0, 300, 10_000, 65_536, random.below(200_000)][random.below(5)],
      ];
      const entry: Entry = {
        type: random.below(9) === 0 ? 1 : 0,
        term,
        index,
        data: noise.subarray(from, from + length),
      };
      storage.append([entry]);
      model = [...model.slice(0, index - compacted - 1), entry];
    } else if (action < 70) {
      storage.setHardState({ term, vote: 0n, commit: compacted + random.below(model.length + 3) });
    } else if (action < 74) {
      const index = someIndex();
      storage.compact(index);
      [model, compacted] = [model.slice(index - compacted), index];
    } else if (action === 74) {
      [model, compacted] = [[], compacted + model.length + 5];
      storage.applySnapshot(snapshotOf(members([1]), compacted, term));
    } else {
      const [start, bytesMax] = [random.below(model.length), random.below(400_000)];
      const end = start + 1 + random.below(model.length - start);
      const read = storage.entries(compacted + 1 + start, compacted + 1 + end, bytesMax);
      const expected = model.slice(start, start + fittingCount(model, start, end, bytesMax));
      if (read[0] !== expected[0]) copies++;
      handedOut.push([read, expected]);
    }
    const terms = model.map(({ index }) => storage.term(index));
    expect([storage.lastIndex(), terms]).toEqual([compacted + model.length, model.map((entry) => entry.term)]);
  }
  // Compared last, when their blocks have been used again.
  expect(handedOut.filter(([read, expected]) => !isSame(read, expected)).length).toBe(0);
  expect(copies).toBeGreaterThan(100);
});
