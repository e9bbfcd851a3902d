import type { Clock, Failpoints, Logger } from '@quorate/ports';
import type { Sharing } from '@quorate/scheduler';
import type { Backend } from '../backend/backend.ts';

/**
 * What the store needs to know about leases: which ones exist, and which keys are attached to them. Keys are strings
 * with one character per byte (latin1).
 */
export interface LeaseKeeper {
  has(leaseId: bigint): boolean;
  /** Whether any key is attached to a lease. */
  readonly hasKeys: boolean;
  /** The lease a key is attached to; 0n for none. */
  leaseOf(key: string): bigint;
  /** Attaches a key that has no lease. The store has checked that the lease exists. */
  attach(leaseId: bigint, key: string): void;
  detach(leaseId: bigint, key: string): void;
}

/** What has to switch to another database at the same moment as the store, such as users and leases. */
export interface JointSwitch {
  /** The leases of that database. They get its keys before the switch. */
  readonly leases: Pick<LeaseKeeper, 'has' | 'attach'>;
  /** Called just before the store switches, in the same turn. */
  readonly onSwitch: () => void;
}

/** No leases exist, so every request with a lease is rejected. */
export const noLeases: LeaseKeeper = {
  has: () => false,
  hasKeys: false,
  leaseOf: () => 0n,
  attach() {},
  detach() {},
};

export interface StoreOptions {
  readonly backend: Backend;
  readonly clock: Clock;
  readonly logger?: Logger;
  /** What the store shares with the rest of the member. Default: it shares with nobody. */
  readonly sharing?: Sharing;
  /** Must have recovered its leases from the same backend before the store opens. Default: there are no leases. */
  readonly leases?: LeaseKeeper;
  /** Maximum size of the cache of latest values, in bytes. Default: 64 MiB. */
  readonly valueCacheBytesMax?: number;
  /** Records visited per batch of a compaction. Default: 1,000. */
  readonly compactionBatchMax?: number;
  /** Least time from one batch of a compaction to the next, in milliseconds. Default: 10. */
  readonly compactionPauseMs?: number;
  /** Keys deleted in one turn of the event loop. Default: 2,000. */
  readonly deletionBatchMax?: number;
  /** Prefixes whose sizes are always at hand, in `Store.meteredBytes`. Each costs a comparison per write. */
  readonly meteredPrefixes?: readonly Uint8Array[];
  /** Failpoints in writes and compactions, for fault tests. */
  readonly failpoints?: Failpoints;
}

/** The defaults. Those for compaction are etcd's. */
export const valueCacheBytesMaxDefault = 64 * 1024 * 1024;
export const compactionBatchMaxDefault = 1_000;
export const compactionPauseMsDefault = 10;
/** They take a few milliseconds. */
export const deletionBatchMaxDefault = 2_000;
