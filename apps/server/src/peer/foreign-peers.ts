import type { IncomingMessage } from 'node:http';
import type { Clock } from '@quorate/ports';
import { clusterOf, senderOf, senderUrls } from './identity/peer-identity.ts';

/** A member that is refused calls ten times a second. After this many silent milliseconds, it is gone. */
const silentMsMax = 5_000;

/** A member that was just added or removed is a stranger for a moment, but not for this many milliseconds. */
const passingMs = 5_000;

/** More than any cluster has members. Anybody who reaches the peer port can call. */
const callersMax = 8;

/** A member of another cluster that takes this member for its peer. */
export interface ForeignPeer {
  readonly id: bigint;
  /** The same as ours after a restore, or after `--force-new-cluster`. */
  readonly clusterId: bigint;
  readonly address: string;
  /** Its peer URLs, as it gives them. */
  readonly urls: readonly string[];
}

/** Remembers the strangers that keep calling. Nothing else tells the founder of a second cluster of the first. */
export class ForeignPeers {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #calls = new Map<bigint, { peer: ForeignPeer; firstMs: number; lastMs: number }>();

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock;
  }

  /** Call it for a request that gets no connection. */
  noteRequest({ headers, socket }: IncomingMessage): void {
    const [id, clusterId] = [senderOf(headers), clusterOf(headers)];
    if (id === undefined || clusterId === undefined) return;
    this.note({ id, clusterId, address: socket.remoteAddress ?? 'a unix socket', urls: senderUrls(headers) });
  }

  note(peer: ForeignPeer): void {
    const nowMs = this.#forgetSilent();
    const known = this.#calls.get(peer.id);
    if (known || this.#calls.size < callersMax)
      this.#calls.set(peer.id, { peer, firstMs: known?.firstMs ?? nowMs, lastMs: nowMs });
  }

  /** Call it when a caller has turned out to be a member. */
  forget(id: bigint): void {
    this.#calls.delete(id);
  }

  /** All that have called lately. */
  recent(): ForeignPeer[] {
    this.#forgetSilent();
    return [...this.#calls.values()].map(({ peer }) => peer);
  }

  /** Those that cannot be members of this cluster that were just added or removed. */
  list(ownClusterId: bigint): ForeignPeer[] {
    this.#forgetSilent();
    return [...this.#calls.values()]
      .filter(({ peer, firstMs, lastMs }) => peer.clusterId !== ownClusterId || lastMs - firstMs >= passingMs)
      .map(({ peer }) => peer);
  }

  #forgetSilent(): number {
    const nowMs = this.#clock.monotonicMs();
    for (const [id, { lastMs }] of this.#calls) if (nowMs - lastMs > silentMsMax) this.#calls.delete(id);
    return nowMs;
  }
}
