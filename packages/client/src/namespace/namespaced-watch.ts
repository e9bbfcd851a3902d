import type { BytesLike } from '../kv/bytes.ts';
import type { WatchCalls } from '../watch/watch-calls.ts';
import { keySpace } from './key-space.ts';

/** Watches only keys with the given prefix, and reports them without it. */
export function namespacedWatch(inner: WatchCalls, prefix: BytesLike): WatchCalls {
  const space = keySpace(prefix);
  return {
    closed: inner.closed,
    open: (request, requireLeader, listener) =>
      inner.open(space.enter(request), requireLeader, {
        created: (header) => listener.created(header),
        events: (events, header) => {
          for (const { kv, prevKv } of events) {
            space.leave(kv);
            space.leave(prevKv);
          }
          listener.events(events, header);
        },
        canceled: (error) => listener.canceled(error),
        interrupted: (error) => listener.interrupted(error),
        displaced: () => listener.displaced(),
      }),
  };
}
