import { Event, KeyValue } from '@quorate/protocol';
import type { WatcherOptions, WatchSink } from '@quorate/protocol/conventions';
import { expect, it } from 'vitest';
import type { WatchBackend } from '../watch/watch-backend.ts';
import { keyEvents, untilDeleted } from './key-events.ts';

const key = Buffer.from('key');

/** A store that only records who watches what. */
function recordingWatch() {
  const opened: { readonly sink: WatchSink; readonly watchers: WatcherOptions[]; resumed: number }[] = [];
  const watch: WatchBackend = {
    permit() {},
    open(sink) {
      const stream = { sink, watchers: [] as WatcherOptions[], resumed: 0 };
      opened.push(stream);
      return {
        add: (watcher) => stream.watchers.push(watcher),
        remove() {},
        progressRevision: () => undefined,
        resume: () => stream.resumed++,
        close() {},
      };
    },
  };
  return { watch, opened };
}

const putOf = (bytes: number) =>
  Event.encode(Event.create({ kv: KeyValue.create({ key, value: Buffer.alloc(bytes) }) }));

it('events that wait for a slow reader take bounded memory', async () => {
  const { watch, opened } = recordingWatch();
  const events = keyEvents(watch, { key, rangeEnd: new Uint8Array(0), startRevision: 5 }, new AbortController().signal);
  const reader = events[Symbol.asyncIterator]();
  const first = reader.next();
  const sink = opened[0]?.sink as WatchSink;
  expect(sink.events(0n, 5, [putOf(10)])).toBe(true);
  expect((await first).value.kv.value).toHaveLength(10);
  expect(sink.events(0n, 6, [putOf(200_000)])).toBe(true);
  expect(sink.events(0n, 7, [putOf(200_000)])).toBe(false);
  await reader.next();
  await reader.next();
  expect(sink.events(0n, 8, [putOf(200_000)])).toBe(true);
});

it('waiting for a deletion does not read the values that are put meanwhile', async () => {
  const { watch, opened } = recordingWatch();
  const stopped = new AbortController();
  const deleted = expect(untilDeleted(watch, key, 5, stopped.signal)).rejects.toThrow('stopped');
  expect(opened[0]?.watchers).toMatchObject([{ startRevision: 5, withoutPuts: true, withoutDeletes: false }]);
  stopped.abort(new Error('stopped'));
  await deleted;
});
