import type { Clock, Logger } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { PeerCounters } from './peer-counters.ts';

/** Tracks whether a peer is reachable, and since when, as reported by all of its connections. */
export class PeerActivity {
  readonly #peerId: bigint;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #counters: PeerCounters;
  #sinceMs: number | undefined;

  constructor(peerId: bigint, clock: Clock, logger: Logger, counters: PeerCounters) {
    this.#counters = counters;
    this.#peerId = peerId;
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Monotonic milliseconds; undefined while the peer is unreachable. */
  get sinceMs(): number | undefined {
    return this.#sinceMs;
  }

  reached(): void {
    if (this.#sinceMs !== undefined) return;
    this.#sinceMs = this.#clock.monotonicMs();
    this.#logger.info('peer became active', { 'peer-id': hexId(this.#peerId) });
  }

  failed(action: string, error: unknown): void {
    if (this.#sinceMs === undefined) return;
    this.#sinceMs = undefined;
    this.#counters.disconnections++;
    this.#logger.warn('peer became inactive (message send to peer failed)', {
      'peer-id': hexId(this.#peerId),
      action,
      error: error instanceof Error ? error.message : String(error),
    });
  }
}
