import type { Clock, Disk, Failpoints, Logger, Random } from '@quorate/ports';
import type { Sharing } from '@quorate/scheduler';
import type { Passwords, SignedTokens } from './auth/caller.ts';
import type { MemberMeasures } from './member-measures.ts';

/** How users authenticate. */
export interface AuthOptions {
  /** `--auth-token`: signed tokens, or simple ones that expire after this many milliseconds without use. */
  readonly tokens: SignedTokens | { readonly simpleTtlMs: number };
  readonly passwords: Passwords;
  /** Maximum number of concurrent password checks; each occupies a processor core for about 50 ms. */
  readonly passwordChecksMax: number;
}

/** A limit for the keys with a prefix, with their history. */
export interface PrefixQuota {
  readonly prefix: Uint8Array;
  readonly limitBytes: number;
}

/** The options of a member that its state uses. */
export interface StateOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly disk: Disk;
  /** How the member shares its time, memory and places. */
  readonly sharing: Sharing;
  readonly logger: Logger;
  readonly auth: AuthOptions;
  /** Filled in by the member, for the caller to read. */
  readonly measures: MemberMeasures;
  /** For fault tests; see apps/server/failpoints.md. */
  readonly failpoints?: Failpoints | undefined;
  /** `--election-timeout`, in milliseconds; at least five heartbeats. */
  readonly electionMs: number;
  /** `--quota-prefix`: limits for the keys with a prefix, with their history. Default: none. */
  readonly prefixQuotas?: readonly PrefixQuota[];
  readonly learnersMax: number;
  /**
   * With the gate `LeaseCheckpoint`: how often the remaining times of long leases are written to the log, in seconds.
   * Never if absent.
   */
  readonly leaseCheckpointSeconds?: number;
  readonly compactionBatchMax?: number;
  readonly compactionPauseMs?: number;
  /** Keys deleted in one turn of the event loop. */
  readonly deletionBatchMax?: number;
  readonly batchIntervalMs?: number;
  readonly batchOperationsMax?: number;
  /** Maximum size of the database's page cache, in bytes. */
  readonly databaseCacheBytes?: number;
  /** `--unsafe-no-fsync` */
  readonly unsafeNoFsync?: boolean;
  /** Set if the member repairs a damaged database. */
  readonly repair?: object | undefined;
}

/** Default size limit of the database in bytes, as in etcd. */
export const quotaBytesDefault = 2 * 1024 * 1024 * 1024;

/** The size by which background tasks pace themselves: the quota, or the default one if there is no limit. */
export function finiteQuotaBytes(quotaBytes: number): number {
  return Number.isFinite(quotaBytes) ? quotaBytes : quotaBytesDefault;
}
