import type { InitialCluster } from '../boot/join/joiner.ts';
import type { MemberOptions } from '../replica/member-options.ts';
import type { AutoCompaction } from '../tasks/compaction/auto-compaction.ts';
import type { BackupSettings } from '../tasks/member-backups.ts';

/** The options that come from the machine, or that the member derives. */
type Derived =
  | ('clock' | 'random' | 'disk' | 'logger' | 'failpoints' | 'onApplied' | 'onLeaderChanged')
  | ('createTransport' | 'remote' | 'wrapLog' | 'sharing' | 'measures' | 'bootstrap' | 'joiner' | 'repair' | 'signal')
  | ('membersOf' | 'digestsOf' | 'positionsOf' | 'freeLogBytes');

/** Everything that an operator decides about a member. Any combination is valid. */
export interface MemberSettings extends Omit<MemberOptions, Derived | 'scrubBytesPerSecond'> {
  /** `--initial-advertise-peer-urls` */
  readonly peerUrls: readonly string[];
  readonly initialCluster: InitialCluster;
  /** `--update-peer-urls` */
  readonly updatesPeerUrls?: boolean | undefined;
  /** `--auto-repair`; on by default. */
  readonly autoRepair?: boolean | undefined;
  /** The gate `InitialCorruptCheck`. */
  readonly initialCorruptCheck?: boolean;
  /** `--corrupt-check-time`, in milliseconds; never if 0 or absent. */
  readonly corruptCheckMs?: number;
  /** `--compact-hash-check-time` under the gate `CompactHashCheck`, in milliseconds; never if absent. */
  readonly compactHashCheckMs?: number | undefined;
  readonly autoCompaction?: AutoCompaction;
  /** `--auto-defrag-ratio`; never if 0 or absent. */
  readonly autoDefragRatio?: number;
  /** `--bootstrap-defrag-threshold-megabytes`, in bytes; never if 0 or absent. */
  readonly startDefragBytes?: number;
  readonly backup?: BackupSettings | undefined;
  /** The least that an automatic defragmentation must free, in bytes. For tests, whose databases are small. */
  readonly autoDefragGainBytesMin?: number;
  /** Replaces the usual speed of scrubbing. For tests. */
  readonly scrubBytesPerSecond?: number;
  /** Repairs within 24 hours. For tests, which damage a disk more often than an operator would accept. */
  readonly repairsMax?: number;
}
