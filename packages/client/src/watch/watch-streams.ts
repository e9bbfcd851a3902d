import type { WatchCreateRequest } from '@quorate/protocol';
import type { Transport } from '../connection/transport.ts';
import { SharedWatchCall } from './shared-watch-call.ts';
import type { WatchCalls, WatchHandle, WatchListener } from './watch-calls.ts';

/**
 * Maximum number of watches per stream. Fewer streams are cheaper for the server, but with several, a burst on one
 * watch does not delay all others.
 */
const watchesPerStreamMax = 256;

/** Watches on the cluster. Spreads watches over as few streams as possible. */
export class WatchStreams implements WatchCalls {
  readonly #transport: Transport;
  readonly #withLeader = new Set<SharedWatchCall>();
  readonly #withoutLeader = new Set<SharedWatchCall>();

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  get closed(): AbortSignal {
    return this.#transport.closed;
  }

  open(request: WatchCreateRequest, requireLeader: boolean, listener: WatchListener): WatchHandle {
    const streams = requireLeader ? this.#withLeader : this.#withoutLeader;
    for (const stream of streams) {
      if (stream.size < watchesPerStreamMax && !stream.isDisplacing) return stream.add(request, listener);
    }
    const stream: SharedWatchCall = new SharedWatchCall(this.#transport, requireLeader, () => streams.delete(stream));
    streams.add(stream);
    return stream.add(request, listener);
  }
}
