import { createHash } from 'node:crypto';
import type { Store } from '@quorate/mvcc-store';
import { type Clock, pause } from '@quorate/ports';
import { KeyValue, type RangeRequest, type RangeResponse } from '@quorate/protocol';
import { guidedSections, keysIn, paced, type ReadRange } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';

/** How to compare with members that run etcd. They serve nobody while they hash, so their keys are read instead. */
export interface EtcdPeers {
  /** Rejects if the member with these peer URLs does not respond. */
  runsEtcd(urls: readonly string[], timeoutMs: number): Promise<boolean>;
  /** Connects to the client port of any member. */
  openKeys(urls: readonly string[]): Promise<{ read(request: RangeRequest): Promise<RangeResponse>; close(): void }>;
}

interface EtcdComparisonOptions {
  readonly peers: EtcdPeers;
  readonly store: Store;
  readonly clock: Clock;
  readonly revision: number;
  /** In milliseconds: for a member to say what it runs, and for everything. */
  readonly responseMsMax: number;
  readonly timeoutMs: number;
}

/** One comparison of the keys at a revision. Unlike a hash, it leaves out their earlier versions. */
export class EtcdComparison {
  readonly #options: EtcdComparisonOptions;
  readonly #runsEtcd = new Map<bigint, Promise<boolean>>();
  #untilMs: number;

  constructor(options: EtcdComparisonOptions) {
    this.#options = options;
    this.#untilMs = options.clock.monotonicMs() + options.timeoutMs;
  }

  runsEtcd({ id, peerUrls }: ClusterMember): Promise<boolean> {
    const { peers, responseMsMax, timeoutMs } = this.#options;
    const asking = this.#runsEtcd.get(id) ?? peers.runsEtcd(peerUrls, Math.min(responseMsMax, timeoutMs));
    this.#runsEtcd.set(id, asking);
    return asking;
  }

  /** Whether one of the members that were asked runs etcd. */
  async hasFoundEtcd(): Promise<boolean> {
    const results = await Promise.allSettled(this.#runsEtcd.values());
    return results.some((result) => result.status === 'fulfilled' && result.value);
  }

  /** Undefined if a member has this one's keys. Otherwise a number that all members with its keys have. */
  async digestOf({ peerUrls }: ClusterMember): Promise<number | undefined> {
    const { peers, store, clock, revision } = this.#options;
    const own: ReadRange = async (request) => {
      const { kvs, more } = await store.rangeSliced(request);
      return { kvs: kvs.map((kv) => KeyValue.decode(kv)), more };
    };
    const [ours, theirs] = [createHash('sha256'), createHash('sha256')];
    const peer = await peers.openKeys(peerUrls);
    try {
      const read = paced(
        peer.read,
        () => clock.monotonicMs(),
        (ms) => pause(clock, ms),
      );
      for await (const section of guidedSections(own, revision)) {
        if (clock.monotonicMs() > this.#untilMs) throw new Error('there was no time to read all its keys');
        for (const kv of section.kvs) ours.update(KeyValue.encode(kv));
        for await (const kv of keysIn(read, section, revision)) theirs.update(KeyValue.encode(kv));
      }
    } finally {
      peer.close();
    }
    const digest = theirs.digest();
    return digest.equals(ours.digest()) ? undefined : digest.readUInt32BE(0);
  }

  /** Ends the readings whose result is no longer needed. */
  cancel(): void {
    this.#untilMs = Number.NEGATIVE_INFINITY;
  }
}
