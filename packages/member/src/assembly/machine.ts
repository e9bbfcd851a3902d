import type { Logger } from '@quorate/ports';
import type { Sharing } from '@quorate/scheduler';
import type { Callers, InitialCluster, JoinPeers, Mounts } from '../boot/join/joiner.ts';
import type { DatabaseRequest, RepairOptions } from '../boot/repair/repair-options.ts';
import type { RaftLogWriter } from '../replica/loop/raft-log-writer.ts';
import type { MemberOptions } from '../replica/member-options.ts';
import type { RangeQuestion } from '../replica/peers/agreement.ts';
import type { MemberHash } from '../state/hash-comparison.ts';
import type { MemberMeasures } from '../state/member-measures.ts';
import type { EtcdPeers } from '../tasks/comparison/etcd-comparison.ts';
import type { Defragmenter } from '../tasks/defragmentation/defragmenter.ts';
import type { BackupSettings, BackupStorage, MemberBackups } from '../tasks/member-backups.ts';
import type { Member } from './member.ts';

/** All that differs between a real member and a simulated one. Nothing behind it decides anything. */
export interface Machine extends Pick<MemberOptions, 'clock' | 'random' | 'disk'> {
  /** For tests. They change nothing by being there. */
  readonly hooks?: Pick<MemberOptions, 'failpoints' | 'onApplied' | 'onLeaderChanged'> & {
    onOpening?(options: MemberOptions): void;
  };
  /** `caller` names the part of the member that logs. */
  readonly log: { named(caller: string): Logger };
  /** The memory that the member may use when it starts, in bytes. For a later change, see `Sharing.resize`. */
  readonly memoryBytes: number;
  readonly mounts: Mounts;
  /** The free space on the disk of a directory, in bytes. */
  freeBytes(directory: string): Promise<number>;
  /** Rejects if the target is not usable as written. Whether it responds is found out later. */
  openBackupStorage(settings: BackupSettings, member: Member): Promise<BackupStorage>;
  /** Binds the peer port. Called for each start of the member, after the network of the last one was closed. */
  openNetwork(sharing: Sharing): Promise<Network>;
}

/** All requests to another member. */
export interface Peers extends JoinPeers, Pick<RepairOptions, 'fetchDatabase'> {
  /** What its backups remember of the log; nothing if it makes none. */
  stamps(urls: readonly string[], timeoutMs: number): Promise<MemberBackups['stamps']>;
  /** Whether its backup target has a probe. Rejects if it makes no backups. */
  backupTarget(urls: readonly string[], probe: string, timeoutMs: number): ReturnType<MemberBackups['report']>;
  /** The hash of all its keys at a revision, or of a range of revisions. */
  hashOf(
    urls: readonly string[],
    asker: Pick<DatabaseRequest, 'clusterId' | 'fingerprint' | 'origin'>,
    question: number | RangeQuestion,
    timeoutMs: number,
  ): Promise<MemberHash>;
  /** Absent where no member can run etcd. */
  readonly etcd?: Pick<EtcdPeers, 'runsEtcd'> & {
    openKeys(urls: readonly string[], clusterId: bigint): ReturnType<EtcdPeers['openKeys']>;
  };
}

/** What clients can use of a member. */
export interface Services {
  readonly member: Member;
  readonly defragmenter: Defragmenter;
  readonly backups: MemberBackups | undefined;
}

/** The connections of one start of a member. Its methods from `listen` on are called in this order. */
export interface Network extends Pick<MemberOptions, 'createTransport' | 'remote'> {
  readonly peers: Peers;
  /** Completes and checks the initial cluster with DNS or a discovery service. Only for a member without data. */
  discover?(signal: AbortSignal): Promise<InitialCluster>;
  readonly callers: Callers;
  /** Called with whether the others must get `founding` as this member's view. */
  onFounding(isFounding: boolean): void;
  onDefragmenting?(isUnderWay: boolean): void;
  /** Wraps the log, for traces. */
  wrapLog?(log: RaftLogWriter, measures: MemberMeasures): RaftLogWriter;

  /** Binds the client ports, where requests wait. The member's files are open, but it does not run yet. */
  listen(services: Services): Promise<void>;
  servePeers(member: Member, backups: MemberBackups | undefined): void;
  serveClients(member: Member): void;
  /** Tells clients that the member is about to stop. */
  onStopping?(): void;
  /** Refuses new calls, and resolves when the open ones have ended, or were ended after `graceMs`. */
  drainClients(graceMs: number): Promise<void>;
  /** Also called after a start that has failed. */
  close(): Promise<void>;
}
