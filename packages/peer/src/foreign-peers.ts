import type { Clock } from '@quorate/ports';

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
}

/** Remembers the strangers that keep calling. Nothing else tells the founder of a second cluster of the first. */
export class ForeignPeers {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #clusterId: bigint;
  readonly #calls = new Map<bigint, { peer: ForeignPeer; firstMs: number; lastMs: number }>();

  constructor(clock: Pick<Clock, 'monotonicMs'>, clusterId: bigint) {
    this.#clock = clock;
    this.#clusterId = clusterId;
  }

  note(peer: ForeignPeer): void {
    const nowMs = this.#forgetSilent();
    const known = this.#calls.get(peer.id);
    if (known || this.#calls.size < callersMax)
      this.#calls.set(peer.id, { peer, firstMs: known?.firstMs ?? nowMs, lastMs: nowMs });
  }

  list(): ForeignPeer[] {
    this.#forgetSilent();
    return [...this.#calls.values()]
      .filter(({ peer, firstMs, lastMs }) => peer.clusterId !== this.#clusterId || lastMs - firstMs >= passingMs)
      .map(({ peer }) => peer);
  }

  #forgetSilent(): number {
    const nowMs = this.#clock.monotonicMs();
    for (const [id, { lastMs }] of this.#calls) if (nowMs - lastMs > silentMsMax) this.#calls.delete(id);
    return nowMs;
  }
}
