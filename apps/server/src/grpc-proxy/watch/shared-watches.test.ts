import type { HeaderField } from '@quorate/http2';
import { SeededRandom } from '@quorate/ports/simulated';
import { Event } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { ClusterView } from '../cluster-view.ts';
import { FakeMember } from '../testdata/fake-member.ts';
import type { FollowedWatch, Follower } from './follower.ts';
import { SharedWatches } from './shared-watches.ts';

class Listener implements Follower {
  readonly range = {
    key: Buffer.from('k'),
    rangeEnd: new Uint8Array(0),
    withoutPuts: false,
    withoutDeletes: false,
    prevKv: false,
  };
  readonly credentials: readonly HeaderField[];
  readonly heard: (number | string)[] = [];
  /** Number of events after which it stops reading. */
  patience = Number.POSITIVE_INFINITY;
  next: number;
  watch: FollowedWatch | undefined;

  constructor(startRevision: number, token = '') {
    this.next = startRevision;
    this.credentials = token === '' ? [] : [['token', token]];
  }

  get isOpen(): boolean {
    return this.patience > 0;
  }

  events(_revision: number, events: readonly Uint8Array[]): void {
    this.patience--;
    this.heard.push(...events.map((event) => Event.decode(event).kv?.modRevision ?? 0));
  }

  progressed(): void {}

  compacted(compactRevision: number): void {
    this.heard.push(`compacted ${compactRevision}`);
  }

  refused(reason: string): void {
    this.heard.push(reason);
  }

  interrupted(): void {}
}

/** Enough for a few events with values of a hundred bytes. */
const recentBytesMax = 500;

function setUp() {
  const member = new FakeMember();
  const hub = new SharedWatches(member.upstream, new ClusterView(), undefined, recentBytesMax);
  const join = (startRevision: number, token?: string) => {
    const listener = new Listener(startRevision, token);
    hub.join(listener);
    return listener;
  };
  const settle = () => new Promise((resolve) => setImmediate(resolve));
  const write = async (count = 1) => {
    await settle();
    for (let time = 0; time < count; time++) {
      member.revision++;
      member.sendAll();
    }
  };
  return { member, hub, join, write, settle };
}

describe('watches of a range', () => {
  it('share one watch on the member, including slightly late ones', async () => {
    const { member, join, write } = setUp();
    const one = join(2);
    await write(3);
    const [late, later] = [join(3), join(5)];
    await write();
    expect([one.heard, late.heard, later.heard]).toEqual([[2, 3, 4, 5], [3, 4, 5], [5]]);
    expect(member.opened).toBe(1);
  });

  it('have their own watch for older events until they have caught up', async () => {
    const { member, hub, join, write, settle } = setUp();
    member.revision = 10;
    const now = join(11);
    await settle();
    const past = join(4);
    await settle();
    expect(member.streams.size).toBe(2);
    await write();
    expect(past.heard).toEqual([4, 5, 6, 7, 8, 9, 10, 11]);
    expect(member.streams.size).toBe(1);
    await write();
    expect([past.heard.at(-1), now.heard]).toEqual([12, [11, 12]]);
    hub.leave(past);
    hub.leave(now);
    expect(member.streams.size).toBe(0);
  });

  it('are not delayed by one that does not read, which misses nothing', async () => {
    const { member, hub, join, write } = setUp();
    member.valueBytes = 100;
    const [quick, slow] = [join(2), join(2)];
    slow.patience = 1;
    await write(3);
    expect([quick.heard, slow.heard]).toEqual([[2, 3, 4], [2]]);
    slow.patience = 1;
    hub.resume(slow);
    expect(slow.heard).toEqual([2, 3]);
    await write(10);
    slow.patience = Number.POSITIVE_INFINITY;
    hub.resume(slow);
    await write();
    expect(slow.heard).toEqual(quick.heard);
    expect(quick.heard.length).toBe(14);
    expect(member.streams.size).toBe(1);
  });

  it('pause the member if nobody reads', async () => {
    const { member, hub, join, write } = setUp();
    member.valueBytes = 100;
    const only = join(2);
    only.patience = 1;
    await write(20);
    expect(member.streams.size).toBe(0);
    only.patience = Number.POSITIVE_INFINITY;
    hub.resume(only);
    await write();
    expect(only.heard.length).toBe(21);
  });

  it('give a watcher from the past each event once after the watch was opened again', async () => {
    const { member, join, write } = setUp();
    join(2);
    await write(3);
    for (const stream of [...member.streams]) member.cut(stream);
    await expect.poll(() => member.opened).toBe(2);
    member.sendAll();
    expect(join(2).heard).toEqual([2, 3, 4]);
  });

  it('lose no events on a member that reports progress too early', async () => {
    const { member, join, write } = setUp();
    Object.assign(member, { revision: 4, reportsEarly: true });
    const past = join(2);
    await write();
    expect(past.heard).toEqual([2, 3, 4, 5]);
  });

  it('end only for those that a member rejects', async () => {
    const { member, join, write, settle } = setUp();
    const [expired, valid] = [join(2, 'old'), join(2, 'new')];
    await settle();
    const [stream] = member.streams;
    if (stream !== undefined) member.answer(stream, { canceled: true, cancelReason: 'invalid auth token' });
    expect(expired.heard).toEqual(['invalid auth token']);
    await expect
      .poll(() => [...member.streams].at(-1)?.headers)
      .toEqual([
        ['token', 'new'],
        ['hasleader', 'true'],
      ]);
    await write();
    expect(valid.heard).toEqual([2]);
  });

  it('end if their revision was compacted', async () => {
    const { member, join, write } = setUp();
    member.revision = 9;
    member.compactRevision = 5;
    const [past, kept] = [join(4), join(5)];
    await write();
    expect(past.heard).toEqual(['compacted 5']);
    await expect
      .poll(() => {
        member.sendAll();
        return kept.heard;
      })
      .toEqual([5, 6, 7, 8, 9, 10]);
  });
});

const seeds = Array.from({ length: 5 }, (_, at) => Number(process.env.QUORATE_SEED || 1) + at);

it.each(seeds)('every watcher gets each event once and in order: QUORATE_SEED=%i', async (seed) => {
  const random = new SeededRandom(seed);
  const choose = () => random.word() / 2 ** 32;
  const { member, hub, join, settle } = setUp();
  member.valueBytes = 100;
  const listeners: { readonly start: number; readonly listener: Listener }[] = [];
  const anyOf = <T>(items: readonly T[]): T | undefined => items[Math.floor(choose() * items.length)];
  for (let turn = 0; turn < 3_000; turn++) {
    const action = choose();
    const some = anyOf(listeners)?.listener;
    const stream = anyOf([...member.streams]);
    if (action < 0.3) member.revision++;
    else if (action < 0.6 && stream !== undefined) member.send(stream, 1 + Math.floor(choose() * 5));
    else if (action < 0.62 && listeners.length < 30) {
      const start = Math.max(2, member.revision + 1 - Math.floor(choose() * 30));
      listeners.push({ start, listener: join(start) });
    } else if (action < 0.7 && some !== undefined) some.patience = Math.floor(choose() * 4);
    else if (action < 0.9 && some !== undefined) {
      some.patience = 1 + Math.floor(choose() * 10);
      hub.resume(some);
    } else if (action < 0.905 && stream !== undefined) member.cut(stream);
    if (choose() < 0.3) await settle();
  }
  for (const { listener } of listeners) listener.patience = Number.POSITIVE_INFINITY;
  const expected = listeners.map(({ start }) =>
    Array.from({ length: member.revision - start + 1 }, (_, index) => start + index),
  );
  await expect
    .poll(
      () => {
        for (const { listener } of listeners) hub.resume(listener);
        member.sendAll();
        return listeners.every(({ listener }, index) => listener.heard.length >= (expected[index]?.length ?? 0));
      },
      { timeout: 30_000 },
    )
    .toBe(true);
  expect(listeners.map(({ listener }) => listener.heard)).toEqual(expected);
});

describe('a watch that continues on a member with a lower revision', () => {
  it.each([
    ['ends if the cluster was started empty or restored', 0, [2, 3, 4, 'compacted 2'], 2],
    ['goes on if the member only lags', 2, [2, 3, 4], 4],
  ])('%s', async (_, lag, heard, revision) => {
    const { member, hub, join, write, settle } = setUp();
    const listener = join(2);
    await write(3);
    Object.assign(member, { revision: 2, lag });
    for (const stream of [...member.streams]) member.cut(stream);
    await expect.poll(() => member.opened, { timeout: 20_000 }).toBe(2);
    await settle();
    expect([listener.heard, hub.view.revision()]).toEqual([heard, revision]);
  });
});
