import { expect, it } from 'vitest';
import { keyText } from '../tree-index/key-text.ts';
import { Watcher, type WatcherStream } from './watcher.ts';

function watcherOf(key: Uint8Array, rangeEnd: Uint8Array): Watcher {
  const filters = { withoutPuts: false, withoutDeletes: false, prevKv: false };
  return new Watcher({ sink: {} } as WatcherStream, { watchId: 0n, key, rangeEnd, startRevision: 0, ...filters }, 1);
}

// The longest has more bytes than a call can have arguments.
it.each([1, 64, 65, 1_000_000])('a watcher has the keys of %i bytes that the store looks up', (length) => {
  const key = Uint8Array.from({ length }, (_, at) => 0xfe - at);
  const rangeEnd = key.with(0, 0xff);
  const [start, end] = [keyText(key), keyText(rangeEnd)];
  expect(watcherOf(key, rangeEnd)).toMatchObject({ start, end, isExact: false });
  expect(watcherOf(key, Uint8Array.of(0))).toMatchObject({ start, end: undefined, isExact: false });
  expect(watcherOf(key, new Uint8Array(0))).toMatchObject({ start, end: `${start}\0`, isExact: true });
});
