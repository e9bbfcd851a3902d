import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { StreamTable } from './stream-table.ts';

it('holds what a Map would hold, however long some streams stay open', async () => {
  const step = fc.record({ skipped: fc.nat(20), removed: fc.array(fc.nat(30), { maxLength: 2 }) });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 300 }), (steps) => {
      const table = new StreamTable<{ readonly id: number }>();
      const map = new Map<number, { readonly id: number }>();
      let id = -1;
      for (const { skipped, removed } of steps) {
        id += 2 + 2 * skipped;
        const stream = { id };
        table.add(stream);
        map.set(id, stream);
        for (const position of removed) {
          const gone = [...map.keys()][position] ?? id + 2;
          expect(table.delete(gone)).toBe(map.delete(gone));
        }
      }
      expect(table.all()).toEqual([...map.values()]);
      expect(table.size).toBe(map.size);
      for (let at = 1; at <= id + 2; at += 2) expect(table.get(at)).toBe(map.get(at));
    }),
  );
});

it('is small again after thousands of streams, and empty when it is cleared', () => {
  const table = new StreamTable<{ readonly id: number }>();
  for (let id = 1; id < 20_000; id += 2) table.add({ id });
  for (let id = 1; id < 20_000; id += 2) expect(table.delete(id)).toBe(true);
  table.add({ id: 20_001 });
  expect([table.size, table.get(20_001)]).toEqual([1, { id: 20_001 }]);
  table.clear();
  expect([table.size, table.get(20_001), table.all()]).toEqual([0, undefined, []]);
});
