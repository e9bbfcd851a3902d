import type { Backend } from '@quorate/mvcc-store';
import type { Clock, Failpoints } from '@quorate/ports';
import type { Sharing } from '@quorate/scheduler';

/** The remaining time of a lease, for replication. */
export interface Checkpoint {
  readonly id: bigint;
  /** In seconds; 0 means its full time to live. */
  readonly remainingTtl: number;
}

export interface LessorOptions {
  readonly backend: Backend;
  readonly clock: Clock;
  /** What the leases share with the rest of the member. */
  readonly sharing: Sharing;
  /** Minimum TTL in seconds, whatever a client requests: 1.5 election timeouts. */
  readonly minTtlSeconds: number;
  /** How often the remaining time of a lease is replicated, in seconds. Default: 300. */
  readonly checkpointIntervalSeconds?: number;
  /**
   * Called on the primary with expired leases, which must be revoked through the log. At most 500 every half second. A
   * lease that is not revoked within 7 s is reported again.
   */
  readonly onExpired: (leaseIds: readonly bigint[]) => void;
  /**
   * Called on the primary with remaining times, at most 1,000 per call, which must be replicated through the log in the
   * order of the calls. Must resolve when they are applied on this member, and reject if they may never be. If nothing
   * is returned, they count as applied. Without this option there are no checkpoints.
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: a function without a return statement is what this stands for
  readonly onCheckpoint?: (checkpoints: readonly Checkpoint[]) => Promise<unknown> | void;
  /**
   * Whether checkpoints count; always by default. While they do not, the primary sends none, cancels those that it
   * finds, and gives every lease its full time when it takes over.
   */
  readonly usesCheckpoints?: () => boolean;
  /** Failpoint for fault tests: `beforeCheckpointInLeaseRenew`. */
  readonly failpoints?: Failpoints;
}

/** The state of a lease. */
export interface LeaseInfo {
  readonly id: bigint;
  /** Granted time to live in seconds. */
  readonly grantedTtl: number;
  /** Whole seconds left on the primary. On other members, the time that it would have left on a new primary. */
  readonly remainingTtl: number;
  /** Attached keys, as strings with one character per byte. They are copied when this is first read. */
  readonly keys: ReadonlySet<string>;
}
