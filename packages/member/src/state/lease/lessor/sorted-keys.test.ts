import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SortedKeys } from './sorted-keys.ts';

it('holds the same keys as a set, in order, and a snapshot never changes', async () => {
  const run = fc.record({ from: fc.nat(600), count: fc.nat(300), step: fc.nat(7), isDeletion: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(run, { maxLength: 8 }), (runs) => {
      const [keys, model] = [new SortedKeys(), new Set<string>()];
      for (const { from, count, step, isDeletion } of runs) {
        const [snapshot, before] = [keys.snapshot(), [...model].sort()];
        for (let index = 0; index < count; index++) {
          const key = `${(from + index * step) % 600}`;
          if (keys.has(key) !== model.has(key)) expect.fail(`has(${key})`);
          if (isDeletion) keys.delete(key);
          else if (keys.add(key) === model.has(key)) expect.fail(`add(${key})`);
          model[isDeletion ? 'delete' : 'add'](key);
        }
        expect(snapshot.flat()).toEqual(before);
      }
      expect([keys.size, keys.snapshot().flat()]).toEqual([model.size, [...model].sort()]);
    }),
    { numRuns: 30 },
  );
});
