import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DueQueue } from './due-queue.ts';

it('values come out by their latest times, each once', async () => {
  const change = fc.record({ value: fc.nat(40), dueMs: fc.nat(1_000), isDeletion: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 300, size: 'max' }), fc.nat(1_000), (changes, nowMs) => {
      const at = new Map<number, number>();
      const queue = new DueQueue<number>({ get: (value) => at.get(value) ?? 0, set: (value, to) => at.set(value, to) });
      const times = new Map<number, number>();
      for (const { value, dueMs, isDeletion } of changes) {
        if (isDeletion) {
          queue.delete(value);
          times.delete(value);
        } else {
          queue.set(value, dueMs);
          times.set(value, dueMs);
        }
        expect(queue.nextDueMs).toBe(Math.min(...times.values()));
        expect(queue.size).toBe(times.size);
      }
      const taken: number[] = [];
      for (let value = queue.takeDue(nowMs); value !== undefined; value = queue.takeDue(nowMs)) taken.push(value);
      const due = [...times].filter(([, dueMs]) => dueMs <= nowMs);
      expect(taken.map((value) => times.get(value))).toEqual(due.map(([, dueMs]) => dueMs).sort((a, b) => a - b));
      expect(new Set(taken)).toEqual(new Set(due.map(([value]) => value)));
      queue.clear();
      expect(queue.size).toBe(0);
    }),
  );
});

it('a queue of several pages keeps its order when it is emptied and filled again', () => {
  const at: number[] = [];
  const queue = new DueQueue<number>({ get: (value) => at[value] ?? 0, set: (value, to) => (at[value] = to) });
  const values = Array.from({ length: 10_000 }, (_, value) => value);
  for (let round = 0; round < 2; round++) {
    for (const value of values) queue.set(value, (value * 7919) % values.length);
    for (const value of values) queue.set(value, value);
    expect(values.map(() => queue.takeDue(values.length))).toEqual(values);
    expect([queue.size, queue.nextDueMs]).toEqual([0, Number.POSITIVE_INFINITY]);
  }
});
