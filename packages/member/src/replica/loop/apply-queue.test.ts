import { VirtualClock } from '@quorate/ports/simulated';
import { Entry, EntryType } from '@quorate/protocol';
import { Turns } from '@quorate/scheduler';
import { expect, it, vi } from 'vitest';
import { ApplyQueue } from './apply-queue.ts';

it('entries are applied once and in order, one slice in each turn, and the queue is idle only after the last', async () => {
  const clock = new VirtualClock();
  const applied: string[] = [];
  const queue = new ApplyQueue({
    apply(entries) {
      applied.push(`${entries[0]?.index} at ${clock.monotonicMs()}`);
      return applied.length >= 3;
    },
    turns: new Turns({ monotonicMs: () => clock.monotonicMs(), nextTurn: (turn) => clock.setTimer(1, turn) }),
    room: () => undefined,
    failpoints: undefined,
  });
  for (const index of [1, 2]) {
    const entries = [Entry.create({ term: 1, index })];
    if (!queue.applyNow(entries)) void queue.add(entries);
  }
  void queue.idle().then(() => applied.push('idle'));
  await clock.advance(10);
  expect(applied).toEqual(['1 at 0', '1 at 1', '1 at 2', '2 at 2', 'idle']);
});

it('keeps up with entries that arrive faster than the disk reads, and applies each once and in order', async () => {
  const clock = new VirtualClock();
  const applied: number[] = [];
  let [fetchedIndex, longestMs] = [0, 0];
  const queue = new ApplyQueue({
    apply: (entries) => applied.push(...entries.map(({ index }) => index)) > 0,
    turns: new Turns(new VirtualClock()),
    room(entries) {
      const last = entries.at(-1)?.index ?? 0;
      if (last <= fetchedIndex) return undefined;
      return new Promise<void>((resolve) => clock.setTimer(10, resolve)).then(() => {
        fetchedIndex = last;
      });
    },
    failpoints: undefined,
  });
  const indexes = Array.from({ length: 100 }, (_, at) => at + 1);
  for (const index of indexes) {
    const addedMs = clock.monotonicMs();
    void queue.add([Entry.create({ term: 1, index })]).then(() => {
      longestMs = Math.max(longestMs, applied.includes(index) ? clock.monotonicMs() - addedMs : Infinity);
    });
    await clock.advance(3);
  }
  await clock.advance(1000);
  expect(applied).toEqual(indexes);
  expect(longestMs).toBeLessThanOrEqual(20);
});

it('gathers a limited number of entries, and none with a change of members', async () => {
  const batches: number[][] = [];
  const queue = new ApplyQueue({
    apply: (entries) => batches.push(entries.map(({ index }) => index)) > 0,
    turns: new Turns(new VirtualClock()),
    room: vi.fn().mockResolvedValueOnce(undefined),
    failpoints: undefined,
  });
  const indexes = Array.from({ length: 300 }, (_, at) => at + 1);
  for (const index of indexes) {
    const type = index === 4 ? EntryType.EntryConfChange : EntryType.EntryNormal;
    void queue.add([Entry.create({ term: 1, index, type })]);
  }
  await queue.idle();
  expect(batches.map(({ length }) => length)).toEqual([1, 2, 1, 256, 40]);
  expect(batches.flat()).toEqual(indexes);
});
