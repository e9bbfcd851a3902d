import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ClusterView } from '../cluster-view.ts';
import { FakeMember, type FakeStream } from '../testdata/fake-member.ts';
import { WatchClient } from '../testdata/watch-client.ts';
import { SharedWatches } from './shared-watches.ts';

let member: FakeMember;
let hub: SharedWatches;
let client: WatchClient;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  member = new FakeMember();
  member.revision = 5;
  hub = new SharedWatches(member.upstream, new ClusterView(), undefined);
  client = new WatchClient(hub);
});
afterEach(() => {
  vi.useRealTimers();
});

const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
const watchOf = (key: string) => [...member.streams].findLast((each) => each.key === key) as FakeStream;

/** Lets the member send everything for a few seconds. */
async function run(): Promise<void> {
  for (let step = 0; step < 300; step++) {
    member.sendAll();
    await pass(10);
  }
}

it('progress does not come before the events of a watcher that was created after the request', async () => {
  client.watch('idle', 5);
  await pass();
  client.source.progressRevision();
  client.watch('k', 4);
  await pass();
  member.send(watchOf('idle'));
  member.answer(watchOf('idle'), {});
  await pass();
  await run();
  expect(client.heard).toEqual([4, 5, 'progress 5']);
});

/** Requests progress at revision 5. One watcher then receives revision 6, while the idle one stays behind. */
async function overtakeProgressRequest(): Promise<void> {
  client.watch('idle', 5);
  client.watch('k', 5);
  await pass();
  member.send(watchOf('idle'));
  client.source.progressRevision();
  await pass();
  member.revision = 6;
  member.send(watchOf('k'));
  member.answer(watchOf('k'), {});
  await pass();
}

it('progress does not go back behind an event', async () => {
  await overtakeProgressRequest();
  await run();
  expect(client.heard).toEqual([5, 6, 'progress 6']);
});

it('later events wait for the response, but not for a watcher that never catches up', async () => {
  await overtakeProgressRequest();
  member.revision = 7;
  member.send(watchOf('k'));
  expect(client.heard).toEqual([5, 6]);
  await pass(1_000);
  expect(client.heard).toEqual([5, 6, 7]);
  await run();
  expect(client.heard).toEqual([5, 6, 7, 'progress 7']);
});

it('progress still comes after a compaction and the loss of the member', async () => {
  client.watch('idle', 5);
  await run();
  member.revision = 9;
  await run();
  client.source.progressRevision();
  await run();
  member.compactRevision = 8;
  member.cut(watchOf('idle'));
  await run();
  client.source.progressRevision();
  await run();
  expect(client.heard).toEqual(['progress 9', 'progress 9']);
});

it('watches of many ranges share a few streams, and one in the future does not stop the progress of others', async () => {
  const other = new WatchClient(hub);
  client.watch('k', 5);
  await run();
  for (let number = 0; number < 100; number++) other.watch(`key ${number}`, 1_000);
  await run();
  client.source.progressRevision();
  await run();
  expect([member.streams.size, member.calls.size, client.heard]).toEqual([101, 4, [5, 'progress 5']]);
  other.source.close();
  expect(member.streams.size).toBe(1);
  client.source.close();
  expect(member.calls.size).toBe(0);
});

it('a watcher far in the future makes the proxy ask ever more rarely, until the client asks again', async () => {
  client.watch('idle', 5);
  client.watch('idle', 1_000);
  await run();
  const responses = vi.spyOn(member, 'answer');
  client.source.progressRevision();
  await pass(600_000);
  expect(responses.mock.calls.length).toBeLessThan(40);
  expect(client.heard).toEqual([]);
  member.revision = 1_000;
  member.sendAll();
  client.source.progressRevision();
  await pass();
  expect(client.heard[0]).toBe('progress 1000');
});
