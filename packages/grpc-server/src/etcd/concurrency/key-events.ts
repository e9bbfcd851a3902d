import { Event, EventType, emptyBytes } from '@quorate/protocol';
import type { WatchSink } from '@quorate/protocol/conventions';
import type { Call } from '../../rpc/call.ts';
import type { WatchBackend } from '../watch/watch-backend.ts';

/** Events that may wait for their reader, and their bytes. Beyond this, the store pauses. */
const waitingEventsMax = 1_024;
const waitingBytesMax = 256 * 1024;

/** The keys and events to wait for. */
export interface KeyEventsOptions {
  readonly key: Uint8Array;
  /** As in a RangeRequest; empty for a single key. */
  readonly rangeEnd: Uint8Array;
  readonly startRevision: number;
  readonly withoutPuts?: boolean;
}

/**
 * The events of a key or a range of keys from a revision on. Other readers share their keys and values. When `signal`
 * aborts, throws its reason. Ends if the history that it needs has been compacted: the caller then reads the keys
 * again. Throws the store's error if the history is damaged, or `waiter` may no longer read the keys.
 */
export async function* keyEvents(
  watch: WatchBackend,
  { key, rangeEnd, startRevision, withoutPuts = false }: KeyEventsOptions,
  signal: AbortSignal,
  waiter?: Call,
): AsyncIterable<Event> {
  const waiting: Event[] = [];
  let waitingBytes = 0;
  let wake: () => void = () => {};
  let failure: Error | undefined;
  let isCompacted = false;
  const sink: WatchSink = {
    events(_watchId, _revision, events) {
      for (const event of events) {
        waiting.push(Event.decode(event));
        waitingBytes += event.length;
      }
      wake();
      return waiting.length < waitingEventsMax && waitingBytes < waitingBytesMax;
    },
    compacted() {
      isCompacted = true;
      wake();
    },
    failed(_watchId, error) {
      failure = error;
      wake();
    },
  };
  const source = watch.open(sink, undefined, waiter);
  const onAbort = () => wake();
  signal.addEventListener('abort', onAbort);
  try {
    source.add({ watchId: 0n, key, rangeEnd, startRevision, withoutPuts, withoutDeletes: false, prevKv: false });
    for (;;) {
      waitingBytes = 0;
      yield* waiting.splice(0);
      signal.throwIfAborted();
      if (failure !== undefined) throw failure;
      if (isCompacted && waiting.length === 0) return;
      source.resume();
      if (waiting.length > 0) continue;
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    }
  } finally {
    signal.removeEventListener('abort', onAbort);
    source.close();
  }
}

/**
 * Resolves when a key is deleted at or after a revision, or a compaction may have hidden that. Throws the signal's
 * reason if it aborts first.
 */
export async function untilDeleted(
  watch: WatchBackend,
  key: Uint8Array,
  startRevision: number,
  signal: AbortSignal,
  waiter?: Call,
): Promise<void> {
  // Thousands may wait for the same key, and its values may be large.
  const deletions = keyEvents(watch, { key, rangeEnd: emptyBytes, startRevision, withoutPuts: true }, signal, waiter);
  for await (const { type } of deletions) {
    if (type === EventType.Delete) return;
  }
}
