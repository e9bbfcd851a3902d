import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { BootOptions } from '../boot/boot-options.ts';
import type { AppliedEntry } from '../state/entry/applied-results.ts';
import type { RaftLogWriter } from './loop/raft-log-writer.ts';
import type { PeerGate, PeerTransport, RemoteMembers } from './peers/peer-transport.ts';

export interface MemberOptions extends BootOptions {
  /** Creates the transport to the other members, once the member knows its ids. */
  readonly createTransport: (identity: {
    readonly memberId: bigint;
    readonly clusterId: bigint;
    /** Of the data that the member's log begins with. It is all that Quorate 0.4 compares. */
    readonly fingerprint?: string | undefined;
    readonly gate: PeerGate;
  }) => PeerTransport;
  readonly remote: RemoteMembers;
  /** Asks another member whom it knows. That is how a member with a new log learns that it has run before. */
  readonly membersOf: (urls: readonly string[]) => Promise<readonly ClusterMember[]>;
  /** Asks another member for its `Agreement.digests`. */
  readonly digestsOf: (urls: readonly string[]) => Promise<string | undefined>;
  /** Asks another member for its `positions`, which show whether this member's log was rolled back. */
  readonly positionsOf: (urls: readonly string[], timeoutMs: number) => Promise<string | undefined>;
  /** Called when the leader changed. */
  readonly onLeaderChanged?: (leaderId: bigint, isLeader: boolean) => void;
  /** Called when a request was applied or refused. For tests. */
  readonly onApplied?: (kind: string, applied: AppliedEntry) => void;
  /** Wraps the log that raft appends to, so that traces can observe each append. */
  readonly wrapLog: (log: RaftLogWriter) => RaftLogWriter;

  /** `--name` */
  readonly name: string;
  /** `--advertise-client-urls`: published to the cluster. */
  readonly clientUrls: readonly string[];
  /** `--lost-members`: voters for which a member whose log is in doubt does not wait. */
  readonly lostMemberIds?: readonly bigint[] | undefined;
  /** How fast the database is read in the background to find damage; 0: not at all. */
  readonly scrubBytesPerSecond: number;

  /** `--heartbeat-interval`: one tick of raft, in milliseconds. */
  readonly heartbeatMs: number;
  readonly preVote: boolean;
  /** `--leader-priority`, from -1000 to 1000: a leader hands over to a steady voter with a higher one. 0 by default. */
  readonly leaderPriority?: number | undefined;
  /** `--initial-election-tick-advance`: a lone member holds its first election at once. */
  readonly electionTickAdvance: boolean;
  /**
   * `--quota-backend-bytes`, with its default filled in: maximum size of the database in bytes; Infinity for no limit.
   */
  readonly quotaBytes: number;
  /** `--snapshot-count`: entries between two snapshots of the log. */
  readonly snapshotEntries: number;
  /** `--snapshot-catchup-entries`: entries kept behind a snapshot for slow members. */
  readonly catchUpEntries: number;
  /** `--max-wals`: segments of the log to keep; 0 keeps all. */
  readonly walSegmentsMax: number;
  /** The free space on the disk of the log. */
  readonly freeLogBytes: () => Promise<number>;
  /** `--max-snapshots`: `.snap` files to keep; 0 keeps all. */
  readonly snapshotFilesMax: number;
  readonly strictReconfigCheck: boolean;
  /** `--warning-apply-duration`, in milliseconds; 100 by default. */
  readonly warningApplyMs?: number;
  /**
   * `--downgrade-check-time`: how often the leader checks whether a downgrade is complete, in milliseconds; 0: never.
   * 5000 by default.
   */
  readonly downgradeCheckMs?: number | undefined;
  /**
   * `--hold-cluster-version`: whether to keep the cluster version, and with it the storage version, from rising. By
   * default, only a version that an older etcd has left is kept.
   */
  readonly holdsClusterVersion?: boolean | undefined;
  /** The gate `PriorityRequest`: an overloaded member keeps revoking leases, because that reduces the load. */
  readonly prioritisesLeaseRevoke?: boolean;
}

/** The timeout of requests, in milliseconds. */
export function requestTimeoutMsOf({ electionMs }: Pick<MemberOptions, 'electionMs'>): number {
  return 5000 + 2 * electionMs;
}
