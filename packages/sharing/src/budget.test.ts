import { VirtualClock } from '@quorate/simulated-ports';
import { expect, it } from 'vitest';
import { Account } from './account.ts';
import { Budget } from './budget.ts';
import { limits, type MemoryLimit } from './limits.ts';
import { Sharing } from './sharing.ts';

/** Creates accounts that note why they were dropped. */
function accounts() {
  const dropped: string[] = [];
  return { dropped, account: (name: string) => new Account((what) => dropped.push(`${name}: ${what}`)) };
}

it('when there are too many bytes, those that hold the most are dropped, until there is room again', () => {
  const { dropped, account } = accounts();
  const budget = new Budget({ what: 'messages', bytesMax: 100 });
  const [small, large, larger] = ['small', 'large', 'larger'].map((name) => budget.holdingOf(account(name)));
  small?.add(10);
  large?.add(30);
  larger?.add(60);
  expect(dropped).toEqual([]);
  small?.add(1);
  expect(dropped).toEqual(['larger: messages']);
  expect(budget.bytes).toBe(41);
  // It may still report what it frees on its way out.
  larger?.add(-60);
  expect(budget.bytes).toBe(41);
});

it('a budget also counts for the one above it', () => {
  const { dropped, account } = accounts();
  const all = new Budget({ what: 'all', bytesMax: 100 });
  const answers = new Budget({ what: 'answers', bytesMax: 80, parent: all });
  const requests = new Budget({ what: 'requests', bytesMax: 80, parent: all });
  answers.holdingOf(account('reader')).add(60);
  const writer = requests.holdingOf(account('writer'));
  writer.add(30);
  expect(all.bytes).toBe(90);
  writer.add(20);
  expect(dropped).toEqual(['reader: all']);
  expect([all.bytes, answers.bytes, requests.bytes]).toEqual([50, 0, 50]);
});

it('what clients hold fits into their share of memory', () => {
  const percent = (...of: MemoryLimit[]) => of.reduce((sum, each) => sum + each.percent, 0);
  expect(limits.reads.percent).toBeLessThan(limits.answers.percent);
  expect(percent(limits.requests, limits.answers, limits.writes)).toBeLessThanOrEqual(limits.clients.percent);
});

it('a small process allows its clients less', () => {
  const clock = new VirtualClock();
  const mebibyte = 1024 ** 2;
  const small = new Sharing({ clock, processBytes: 512 * mebibyte });
  const large = new Sharing({ clock, processBytes: 64 * 1024 * mebibyte });
  expect(small.answers.bytesMax).toBe(256 * mebibyte);
  expect(large.answers.bytesMax).toBe(3072 * mebibyte);
  expect(large.answerBytesMax).toBeGreaterThan(2 ** 31);
});

it('clients get what the data leaves, and a little in any case', () => {
  const sharing = new Sharing({ clock: new VirtualClock(), processBytes: 1000 });
  const left = (dataBytes: number) => {
    sharing.leaveRoomFor(dataBytes);
    return [sharing.clients.bytesMax, sharing.answerBytesMax];
  };
  expect([left(100), left(550), left(880), left(100)]).toEqual([
    [650, 450],
    [300, 250],
    [120, 70],
    [650, 450],
  ]);
});

it('of a large memory, some is left for the gaps between answers', () => {
  const sharing = new Sharing({ clock: new VirtualClock(), processBytes: 1000 * 1024 ** 2 });
  sharing.leaveRoomFor(550 * 1024 ** 2);
  expect(sharing.clients.bytesMax / 1024 ** 2).toBe(270);
});

it('all holdings of an account count together, also those in different parts of the budget', () => {
  const { dropped, account } = accounts();
  const all = new Budget({ what: 'all', bytesMax: 100 });
  const answers = new Budget({ what: 'answers', bytesMax: 100, parent: all });
  const requests = new Budget({ what: 'requests', bytesMax: 100, parent: all });
  const greedy = account('greedy');
  for (let count = 0; count < 4; count++) for (const part of [answers, requests]) part.holdingOf(greedy).add(9);
  answers.holdingOf(account('modest')).add(40);
  expect(dropped).toEqual(['greedy: all']);
  expect(greedy.dropped).toEqual({ bytes: 72, bytesMax: 100 });
  expect([all.bytes, answers.bytes, requests.bytes]).toEqual([40, 40, 0]);
});
