import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Account } from './account.ts';
import { Budget } from './budget.ts';
import { limits } from './limits.ts';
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

it('a client that reads nothing is dropped before one that reads and holds a little more', async () => {
  const { dropped, account } = accounts();
  const clock = new VirtualClock();
  const { unread, requests, clients } = new Sharing({ clock, processBytes: 1000 });
  const reading = {
    get bytesSent() {
      return clock.monotonicMs();
    },
  };
  unread.add({ account: account('stalled'), bytesQueued: 200, stats: { bytesSent: 0 } });
  unread.add({ account: account('reading'), bytesQueued: 220, stats: reading });
  await clock.advance(1000);
  clients.bytesMax = 420;
  requests.holdingOf(account('writer')).add(1);
  expect(dropped).toEqual(['stalled: memory']);
});

it('a budget also counts for the one above it', () => {
  const { dropped, account } = accounts();
  const all = new Budget({ what: 'all', bytesMax: 100 });
  const responses = new Budget({ what: 'responses', bytesMax: 80, parent: all });
  const requests = new Budget({ what: 'requests', bytesMax: 80, parent: all });
  responses.holdingOf(account('reader')).add(60);
  const writer = requests.holdingOf(account('writer'));
  writer.add(30);
  expect(all.bytes).toBe(90);
  writer.add(20);
  expect(dropped).toEqual(['reader: all']);
  expect([all.bytes, responses.bytes, requests.bytes]).toEqual([50, 0, 50]);
});

it.each([200, 1024, 4096, 65_536])('with %i MiB, the budgets of clients fit into their root', (mebibytes) => {
  const sharing = new Sharing({ clock: new VirtualClock(), processBytes: mebibytes * 1024 ** 2 });
  const budgets = Object.values(sharing).filter((part) => part instanceof Budget);
  /** The budget itself and all above it. */
  const depthOf = (budget: Budget) => {
    const holding = budget.holdingOf(new Account());
    holding.add(1);
    expect(sharing.clients.bytes).toBe(1);
    const depth = budgets.filter(({ bytes }) => bytes === 1).length;
    holding.release();
    return depth;
  };
  const children = budgets.filter((budget) => depthOf(budget) === 2);
  expect(children).toHaveLength(3);
  expect(children.reduce((sum, { bytesMax }) => sum + bytesMax, 0)).toBeLessThanOrEqual(sharing.clients.bytesMax);
});

it("a member's own buffers leave room for the program and for clients", () => {
  const ofClients =
    /^(clients$|requests|largeRequests|jsonRequests|responses|stalledResponses|reads|watchers|waitingEvents)/;
  // These fill only while a disk hangs or another member is far behind, and count as data then.
  const inFaults = /^(appendBytes|proposals|unapplied|unwritten|walBacklog|retainedLogForSnapshot)$/;
  const percent = Object.entries(limits)
    .filter(([name]) => !ofClients.test(name) && !inFaults.test(name) && !/^(proxy|data)/.test(name))
    .reduce((sum, [, limit]) => sum + ('percent' in limit ? limit.percent : 0), 0);
  // The program takes 78 MiB of the smallest limit, 200 MiB.
  expect(percent + 39).toBeLessThanOrEqual(100);
});

it('entries are refused long before the WAL gives up', () => {
  const { proposals, unwritten, walBacklog } = limits;
  expect(1.5 * (proposals.percent + unwritten.percent)).toBeLessThan(walBacklog.percent);
  expect(1.5 * (proposals.max + unwritten.max)).toBeLessThan(walBacklog.max);
});

it('a leader sends a member that is far behind only a few appends in one turn', () => {
  expect(limits.appendBytes.max).toBeLessThanOrEqual(8 * limits.append.max);
});

it('a small process allows its clients less', () => {
  const clock = new VirtualClock();
  const mebibyte = 1024 ** 2;
  const small = new Sharing({ clock, processBytes: 512 * mebibyte });
  const large = new Sharing({ clock, processBytes: 64 * 1024 * mebibyte });
  expect(small.responses.bytesMax).toBe(256 * mebibyte);
  expect(large.responses.bytesMax).toBe(3072 * mebibyte);
  expect(large.responseBytesMax).toBeGreaterThan(2 ** 31);
});

it('clients get what the data leaves, and a little in any case', () => {
  const sharing = new Sharing({ clock: new VirtualClock(), processBytes: 1000 });
  const left = (dataBytes: number) => {
    sharing.leaveRoomFor(dataBytes);
    return [sharing.clients.bytesMax, sharing.responseBytesMax];
  };
  expect([left(100), left(550), left(880), left(100)]).toEqual([
    [650, 450],
    [300, 250],
    [120, 70],
    [650, 450],
  ]);
});

it('a response that was allowed keeps its room while it is built, although it looks like data', async () => {
  const [clock, mebibyte] = [new VirtualClock(), 1024 ** 2];
  const sharing = new Sharing({ clock, processBytes: 512 * mebibyte });
  sharing.leaveRoomFor(170 * mebibyte);
  expect(sharing.shareOfResponse(180 * mebibyte)).toBeLessThan(1);
  sharing.leaveRoomFor(350 * mebibyte);
  expect(sharing.clients.freeBytes).toBeGreaterThan(180 * mebibyte);
  await clock.advance(10_000);
  expect(sharing.shareOfResponse(300 * mebibyte)).toBeGreaterThan(1);
  sharing.leaveRoomFor(350 * mebibyte);
  expect(sharing.clients.freeBytes).toBeLessThan(90 * mebibyte);
});

it('that room admits no further write, and lasts as long for a smaller one', async () => {
  const [clock, mebibyte] = [new VirtualClock(), 1024 ** 2];
  const sharing = new Sharing({ clock, processBytes: 512 * mebibyte });
  sharing.leaveRoomFor(170 * mebibyte);
  sharing.shareOfResponse(180 * mebibyte);
  await clock.advance(9000);
  sharing.shareOfResponse(170 * mebibyte);
  await clock.advance(2000);
  sharing.leaveRoomFor(350 * mebibyte);
  expect(sharing.clients.freeBytes).toBeGreaterThan(170 * mebibyte);
  expect(sharing.shareOfResponse(100 * mebibyte)).toBeGreaterThan(1);
});
