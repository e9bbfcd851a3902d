import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Write } from './write.ts';
import { WriteRing } from './write-ring.ts';

const write = (number: number) => ({ number }) as Write;

it('it holds what a Map would hold, however long some writes stay', async () => {
  const step = fc.record({ skipped: fc.nat(3), removed: fc.option(fc.nat(200)) });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 400 }), (steps) => {
      const ring = new WriteRing();
      const map = new Map<number, Write>();
      let number = 0;
      for (const { skipped, removed } of steps) {
        number += 1 + skipped;
        const added = write(number);
        ring.add(added);
        map.set(number, added);
        const gone = removed === null ? undefined : [...map.values()][removed];
        if (gone !== undefined) {
          ring.delete(gone);
          map.delete(gone.number);
        }
        expect([ring.size, ring.oldest()]).toEqual([map.size, [...map.values()][0]]);
      }
      for (let at = 0; at <= number + 1; at++) expect(ring.get(at)).toBe(map.get(at));
    }),
  );
});

it('one write that stays makes it grow, and it is small again once it is empty', () => {
  const ring = new WriteRing();
  const first = write(1);
  ring.add(first);
  for (let number = 2; number < 10_000; number++) {
    ring.add(write(number));
    ring.delete(write(number));
  }
  expect([ring.size, ring.oldest(), ring.get(9999)]).toEqual([1, first, undefined]);
  ring.delete(first);
  expect([ring.size, ring.oldest()]).toEqual([0, undefined]);
  ring.add(write(10_000));
  expect(ring.get(10_000)).toBeDefined();
});
