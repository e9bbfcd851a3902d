import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { Damage } from '../../state/database-damage.ts';
import type { MemberHash } from '../../state/hash-comparison.ts';

/** A member's request for the database of another one. */
export interface DatabaseRequest {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** Of the data that the member's log begins with, if that is known. */
  readonly fingerprint: string | undefined;
  /** What the member shows of its origin. */
  readonly origin?: string | undefined;
  /** A database that has not reached this entry is of no use. */
  readonly indexMin: number;
}

/** How a member replaces its damaged database with that of another member. */
export interface RepairOptions {
  /**
   * Yields the database of the member with these peer URLs, followed by its SHA-256. Throws if that member refuses or
   * stays silent, and soon after `signal` is aborted.
   */
  fetchDatabase(urls: readonly string[], request: DatabaseRequest, signal: AbortSignal): AsyncIterable<Uint8Array>;
  /** Gets the hash of a member's keys at a revision, or at its current one for 0. Rejects like `fetchDatabase`. */
  hashOf(urls: readonly string[], request: DatabaseRequest, revision: number, signal: AbortSignal): Promise<MemberHash>;
  /** The members as that member lists them. */
  membersOf(urls: readonly string[]): Promise<readonly ClusterMember[]>;
  /** The free space on the disk of the database. */
  freeBytes(): Promise<number>;
  /** Whether a database that a majority has outvoted stays in place, as it does without `--auto-replace`. */
  readonly keepsOutvoted: boolean;
  /** Whether an empty data directory is on the disk that is meant for it. */
  isMounted(): Promise<boolean>;
  /** Why the member is opened again, after an end of the kind `damaged`. */
  readonly damage?: Damage | undefined;
  /** The peer URLs of other members, in case the member's own files name none that responds. */
  readonly knownPeerUrls: readonly (readonly string[])[];
  /** Whether only `knownPeerUrls` are asked, because the stored URLs may be those of another cluster by now. */
  readonly ignoresStoredUrls: boolean;
  /** Repairs within 24 hours; 3 by default. A disk that keeps damaging data needs an operator. */
  readonly repairsMax?: number | undefined;
  /** The command that restores the cluster from its backups, for the error if no member can help. */
  readonly restoreCommand?: string | undefined;
}
