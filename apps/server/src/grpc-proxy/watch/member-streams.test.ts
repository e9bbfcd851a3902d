import { WatchCreateRequest } from '@quorate/protocol';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ClusterView } from '../cluster-view.ts';
import { FakeMember, type FakeStream } from '../testdata/fake-member.ts';
import { MemberStreams } from './member-streams.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);

/** A member at revision 5 with a watch on each stream. */
async function setUp() {
  const member = new FakeMember();
  member.revision = 5;
  const streams = new MemberStreams(member.upstream, new ClusterView());
  const watch = (key: string) => {
    const progress: number[] = [];
    const request = WatchCreateRequest.create({ key: Buffer.from(key), startRevision: 2 });
    const { askProgress, cancel } = streams.watch([], request, {
      next: 2,
      answered: ({ head }) => head.watchId === -1n && progress.push(head.header?.revision ?? 0),
      ended() {},
    });
    return { askProgress, cancel, progress };
  };
  const first = ['a', 'b', 'c', 'd'].map(watch);
  await pass();
  return { member, watch, first };
}

it('the response to an earlier progress request says nothing about a watch whose creation has overtaken it', async () => {
  const { member, watch, first } = await setUp();
  for (const { askProgress } of first) askProgress();
  await pass();
  const late = watch('k');
  late.askProgress();
  const { handler } = [...member.streams].at(-1) as FakeStream;
  member.answer({ handler, watchId: -1n }, {});
  expect(late.progress).toEqual([]);
  member.sendAll();
  await pass();
  expect(late.progress).toEqual([5]);
});

it('a steady flow of new watches keeps nobody from hearing of progress', async () => {
  const { member, watch, first } = await setUp();
  for (let step = 0; step < 10; step++) {
    member.sendAll();
    for (let count = 0; count < 8; count++) watch('k');
    for (const { askProgress } of first) askProgress();
    await pass(100);
  }
  expect(first.map(({ progress }) => progress[0])).toEqual([5, 5, 5, 5]);
});

it('a watch that is cancelled before the member has confirmed it does not stay', async () => {
  const member = new FakeMember();
  const streams = new MemberStreams(member.upstream, new ClusterView());
  const listener = { next: 1, answered() {}, ended() {} };
  const watches = Array.from({ length: 6 }, () => streams.watch([], WatchCreateRequest.create(), listener));
  for (const watch of watches.slice(4)) watch.cancel();
  await pass();
  expect([member.opened, member.streams.size]).toEqual([6, 4]);
});

it('with many tokens, each gets one stream', () => {
  const streams = new MemberStreams(new FakeMember().upstream, new ClusterView());
  const listener = { next: 1, answered() {}, ended() {} };
  for (let count = 0; count < 1_000; count++) {
    streams.watch([['token', String(Math.floor(count / 10))]], WatchCreateRequest.create(), listener);
  }
  expect(streams.size).toBe(8 * 4 + 92);
});
