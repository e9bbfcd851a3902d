import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Account } from './account.ts';
import { Pace } from './pace.ts';
import { Loop } from './testdata/loop.ts';
import { Turns } from './turns.ts';

it('a client is served immediately if the turn has time left, and otherwise in the next one', () => {
  const loop = new Loop();
  for (const name of ['a', 'b', 'c', 'd']) loop.turns.offer(loop.client(name, 1, 5));
  expect(loop.done.join('')).toBe('ab');
  expect(loop.turn()).toEqual({ done: 'cd', ms: 10 });
  expect(loop.turn()).toEqual({ done: '', ms: 0 });
});

it('a turn ends soon however many clients are busy, and a light one does not wait for them', () => {
  const loop = new Loop();
  for (let count = 0; count < 100; count++) loop.turns.offer(loop.client('h', 1000, 4));
  for (let turn = 0; turn < 500; turn++) expect(loop.turn().ms).toBeLessThanOrEqual(20);
  loop.done.length = 0;
  loop.turns.offer(loop.client('l', 1, 1));
  expect(loop.done).toEqual(['l']);
});

it('a client with much cheap data makes progress beside many with costly data', () => {
  const loop = new Loop();
  for (let count = 0; count < 50; count++) loop.turns.offer(loop.client('h', 10_000, 4));
  for (let turn = 0; turn < 500; turn++) loop.turn();
  loop.turns.offer(loop.client('m', 10_000, 0.01));
  let steps = 0;
  for (let turn = 0; turn < 100; turn++) steps += loop.turn().done.split('m').length - 1;
  expect(steps).toBeGreaterThan(5_000);
});

it('all work of a client counts, whatever kind it is', () => {
  const loop = new Loop();
  const greedy = new Account();
  for (let count = 0; count < 10; count++) loop.turns.offer(loop.client('g', 1, 5, greedy));
  while (loop.turn().done !== '');
  expect(greedy.usedMs).toBe(50);
  for (let count = 0; count < 3; count++) loop.turns.offer(loop.client('g', 1, 5, greedy));
  loop.done.length = 0;
  loop.turns.offer(loop.client('l', 1, 1));
  expect(loop.done).toEqual(['l']);
});

it('a client that is gone is forgotten', () => {
  const loop = new Loop();
  loop.turns.offer(loop.client('a', 1, 20));
  const gone = loop.client('b', 1, 1);
  loop.turns.offer(gone);
  loop.turns.withdraw(gone);
  expect(loop.turn().done).toBe('');
});

it('short work returns its result directly, and is charged once if it runs within a step of its client', () => {
  const loop = new Loop();
  const account = new Account();
  function* short() {
    loop.work('s', 2);
    if (loop.nowMs < 0) yield;
    return 'result';
  }
  expect(loop.turns.run(account, short())).toBe('result');
  expect(account.usedMs).toBe(2);
  loop.turns.offer({
    account,
    step: () => {
      loop.work('o', 1);
      expect(loop.turns.run(account, short())).toBe('result');
      return false;
    },
  });
  expect(account.usedMs).toBe(5);
});

it('long work runs in slices, waits where it says so, and passes on errors in both directions', async () => {
  const clock = new VirtualClock();
  const turns = new Turns(clock);
  const seen: string[] = [];
  function* long() {
    yield;
    const failing = Promise.reject(new Error('of the disk'));
    try {
      yield failing;
    } catch (error) {
      seen.push((error as Error).message);
    }
    yield new Promise<void>((resolve) => clock.setTimer(10, () => resolve(void seen.push('waited'))));
    throw new Error('of the work');
  }
  const running = expect(turns.run(new Account(), long())).rejects.toThrow('of the work');
  await clock.advance(20);
  await running;
  expect(seen).toEqual(['of the disk', 'waited']);
});

it('work that nobody wants any more ends, and releases what it holds', async () => {
  const clock = new VirtualClock();
  const turns = new Turns(clock);
  let isWanted = true;
  let isReleased = false;
  function* endless() {
    try {
      for (;;) yield;
    } finally {
      isReleased = true;
    }
  }
  const requireWanted = () => {
    if (!isWanted) throw new Error('gone');
  };
  const running = expect(turns.run(new Account(), endless(), requireWanted)).rejects.toThrow('gone');
  isWanted = false;
  await clock.advance(0);
  await running;
  expect(isReleased).toBe(true);
});

it('upkeep pauses regularly, even if time stands still, and several kinds take turns', async () => {
  const clock = new VirtualClock();
  const turns = new Turns(clock);
  const order: string[] = [];
  const keepUp = async (name: string) => {
    const pace = turns.pace();
    for (let step = 0; step < 1_000; step++) {
      if (!pace.isOver) continue;
      order.push(name);
      await pace.pause();
    }
  };
  void keepUp('a');
  void keepUp('b');
  await clock.advance(0);
  expect(order.join('')).toMatch(/^(ab){3,}$/);
});

it('upkeep with short turns takes longer ones while others do', async () => {
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs };
  let othersMs = 0;
  const wait = (resume: () => void) => {
    clock.nowMs += othersMs;
    resume();
  };
  const pace = new Pace(clock, wait, { msMin: 1 });
  const turnsMs = [];
  for (othersMs of [0, 3, 20, 0]) {
    await pace.pause();
    const startedMs = clock.nowMs;
    while (!pace.isOver) clock.nowMs++;
    turnsMs.push(clock.nowMs - startedMs);
  }
  expect(turnsMs).toEqual([1, 3, 5, 1]);
});

it('a slice that takes long waits behind short work', () => {
  const loop = new Loop();
  function* convert() {
    yield { expectedMs: 100 };
    loop.work('c', 50);
  }
  loop.turns.offer(loop.client('a', 1, 15));
  loop.turns.run(new Account(), convert());
  loop.turns.offer(loop.client('b', 1, 1));
  expect(loop.done.join('')).toBe('a');
  expect(loop.turn().done).toBe('b');
  expect(loop.turn().done).toBe('c');
});

it('what short work began gets on its way before expensive work', async () => {
  const order: string[] = [];
  const turns = new Turns({ monotonicMs: () => 0, nextTurn: setImmediate });
  const slow = () => turns.run(new Account(), slices());
  function* slices() {
    yield { expectedMs: 100 };
    order.push('expensive');
  }
  const done = slow();
  turns.urgent(() => {
    // Like the log, which writes what all code of this turn has appended.
    Promise.resolve().then(() => {
      order.push('written');
      turns.urgent(() => order.push('sent'));
    });
  });
  await done;
  expect(order).toEqual(['written', 'sent', 'expensive']);
});

it('what everybody waits for goes before expensive work', () => {
  const loop = new Loop();
  for (let count = 0; count < 10; count++) loop.turns.offer(loop.client('h', 1000, 4));
  for (let turn = 0; turn < 50; turn++) loop.turn();
  loop.turns.urgent(() => loop.done.push('!'));
  expect(loop.turn().done).toMatch(/^!h+$/);
});

it('a steady client is served at once beside greedy ones, however long it has been there', () => {
  const loop = new Loop();
  for (let count = 0; count < 8; count++) loop.turns.offer(loop.client('h', 100_000, 1));
  for (let turn = 0; turn < 200; turn++) loop.turn();
  const steady = new Account();
  for (let turn = 0; turn < 500; turn++) {
    loop.done.length = 0;
    loop.turns.offer(loop.client('s', 1, 0.1, steady));
    expect(loop.done).toEqual(['s']);
    loop.turn();
  }
  expect(steady.usedMs).toBeGreaterThan(40);
});

it('long work gets as much time as short requests take, unless that was a single pause', () => {
  const loop = new Loop();
  loop.turns.offer(loop.client('L', Number.POSITIVE_INFINITY, 0.5));
  for (let turn = 0; turn < 10; turn++) loop.turn();
  const after = (ms: number) => {
    loop.turns.offer(loop.client('s', 1, ms));
    return loop.turn().ms;
  };
  expect([0.125, 4, 0.125, 3, 3, 9, 9].map(after)).toEqual([0.5, 0.5, 0.5, 0.5, 3, 3, 5]);
});
