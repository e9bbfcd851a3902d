import { formatGoDuration } from '@quorate/go-text';
import { type Disk, mark, recoveryAdvice } from '@quorate/ports';
import type { ConfState, Entry, HardState } from '@quorate/protocol';
import { foundingTerm } from '@quorate/protocol/conventions';
import { bytesAllowed, limits } from '@quorate/scheduler';
import {
  decodeLogIdentity,
  emptyFingerprint,
  encodeLogIdentity,
  foundingLog,
  isFingerprint,
} from '@quorate/snapshot/cluster';
import { type OpenWalOptions, readWal, validSnapshotRecords, Wal, type WalOptions, type WalRepair } from '@quorate/wal';
import { FatalMemberError, IncompleteLogError } from '../state/member-error.ts';
import type { BootOptions } from './boot-options.ts';
import type { DataLayout } from './data-layout.ts';
import type { RecoveryState } from './recovery-state.ts';

/** A member's data directory. */
export interface MemberDirectory {
  readonly layout: DataLayout;
  readonly recovery: RecoveryState;
}

/** A member's files, with the log open. */
export interface MemberFiles extends MemberDirectory {
  readonly log: BootedLog;
  /** Whether the member has run before. */
  readonly isRestart: boolean;
}

/** The log at the start of a member. */
export interface BootedLog {
  readonly wal: Wal;
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** Of the data that the cluster was restored from, if the log records it. */
  readonly fingerprint?: string | undefined;
  /** Whether the log is known to have begun without data, which is so until its first segment is purged. */
  readonly beganEmpty?: boolean;
  /** The newest recorded snapshot; index 0 if there is none. */
  readonly snapshot: { readonly index: number; readonly term: number; readonly confState: ConfState | undefined };
  readonly hardState: HardState;
  /** All snapshots that the segments record, oldest first. */
  readonly snapshots: readonly BootedLog['snapshot'][];
  /** All entries after the snapshot. */
  readonly entries: Entry[];
  readonly repaired: WalRepair | undefined;
  /** Whether a program may have overwritten the files with a copy. */
  readonly isRetouched?: boolean;
  /** Whether it is known to lack its last writes. */
  readonly isShort?: boolean;
}

/** Creates the log of a new member. */
export async function createLog(options: BootOptions, directory: string): Promise<BootedLog> {
  const { memberId, clusterId, fingerprint: told = '' } = options.bootstrap;
  const fingerprint = isFingerprint(told) && told !== emptyFingerprint ? told : undefined;
  const metadata = encodeLogIdentity({ nodeId: memberId, clusterId, fingerprint });
  const wal = await Wal.create(Object.assign(walOptions(options, directory), { metadata }));
  const empty = { snapshot: { index: 0, term: 0, confState: undefined }, hardState: { term: 0, vote: 0n, commit: 0 } };
  return founded(options, {
    ...empty,
    snapshots: [],
    wal,
    memberId,
    clusterId,
    fingerprint,
    entries: [],
    repaired: undefined,
  });
}

/** Opens and locks the log of a member that has run before. */
export async function openLog(options: BootOptions, { layout, recovery }: MemberDirectory): Promise<BootedLog> {
  const directory = layout.walDirectory;
  const onShort = options.forceNewCluster
    ? (error: string) => options.logger.warn('the new cluster lacks the last writes of this member', { error })
    : undefined;
  // The newest record is not always the last one. A snapshot that this member started before it received the leader's
  // may be recorded after it, and the log does not have the entries between the two.
  let shortfall: string | undefined;
  const records = await validSnapshotRecords(options.disk, directory, (problem) => {
    shortfall = problem;
  });
  const { index = 0, term = 0, confState } = records.sort((one, other) => one.index - other.index).at(-1) ?? {};
  const from = { index, term };
  const onDoubt: OpenWalOptions['onDoubt'] = async (doubt, metadata) => {
    // A write that a crash has torn was never synced, so never acknowledged.
    if (doubt === 'torn') return;
    const { nodeId: memberId, ...identity } = decodeLogIdentity(metadata);
    // The disk would hide the note once it is mounted.
    if (index > 0 && !(await isDataMounted(options, layout))) {
      throw new FatalMemberError(
        `there is no database for the log in ${directory}. Check that the disk for ${layout.dataDirectory} is mounted. ` +
          `If it is lost, also move ${directory} away; ${recoveryAdvice}`,
      );
    }
    await recovery.load({ memberId, ...identity });
    // A restore that was copied over a directory of the same member must not inherit what was noted there.
    const isRestored =
      index > 0 &&
      term === foundingTerm &&
      (await readWal({ disk: options.disk, directory, from, onShort })).entries.length === 0;
    await (isRestored ? recovery.beginAgain(doubt) : recovery.changeLog({ kind: 'doubted', doubt }));
  };
  const { metadata, ...opened } = await Wal.open(
    Object.assign(walOptions(options, directory), { from, onDoubt, onShort }),
  );
  const { nodeId: memberId, clusterId, fingerprint } = decodeLogIdentity(metadata);
  if (memberId === 0n || clusterId === 0n) {
    await opened.wal.close();
    throw new IncompleteLogError(
      `the log in ${directory} does not say which member it belongs to; move the data directory away, then remove the member and add it again`,
    );
  }
  if (shortfall && !onShort) {
    options.logger.warn('the log was restored or copied, and lacks later writes of this member', { error: shortfall });
  }
  if (opened.repaired) {
    const { path, offset, brokenPath } = opened.repaired;
    const fields = { path, offset, 'kept-copy': brokenPath };
    options.logger.warn('truncated an incomplete record at the end of the log, as left behind by a crash', fields);
  }
  // A restore records a snapshot in the founders' term.
  const beganEmpty = records[0]?.index === 0 && records.every((record) => record.term !== foundingTerm);
  const log = {
    ...opened,
    memberId,
    clusterId,
    fingerprint,
    beganEmpty,
    isShort: shortfall !== undefined,
    snapshots: records,
    snapshot: { index, term, confState },
  };
  // The hard state is the last part of the first write. If it is missing, that write was torn.
  if (log.hardState.term > 0 || index > 0) return log;
  mark('a founder writes its first entries again');
  return founded(options, log);
}

/** Whether something shows that the disk of the data directory is there, which may be another than the log's. */
export async function isDataMounted({ disk, repair }: BootOptions, layout: DataLayout): Promise<boolean> {
  if (layout.walDirectory.startsWith(`${layout.memberDirectory}/`)) return true;
  return (await disk.list(layout.snapDirectory)).length > 0 || (await repair?.isMounted()) === true;
}

/** A member that was added gets its first entries from the leader, even if its flags have changed since. */
async function founded({ bootstrap: { state, members } }: BootOptions, log: BootedLog): Promise<BootedLog> {
  // One that joins a restored cluster has its fingerprint, and must never begin with an empty database.
  if (state !== 'new' || log.fingerprint || !members.some(({ id }) => id === log.memberId)) return log;
  const { hardState, entries } = foundingLog(members);
  await log.wal.append(hardState, entries);
  return { ...log, hardState, entries, beganEmpty: true };
}

function walOptions(options: BootOptions, directory: string): WalOptions {
  const { measures } = options;
  return {
    disk: options.unsafeNoFsync ? withoutSyncs(options.disk) : options.disk,
    noSync: options.unsafeNoFsync === true,
    directory,
    clock: options.clock,
    // The memory can change. A single request may be larger than any limit.
    get pendingBytesMax() {
      return bytesAllowed(limits.walBacklog, options.sharing.processBytes) + 2 * options.requestBytesMax;
    },
    ...(options.failpoints ? { failpoints: options.failpoints } : {}),
    ...(options.walSegmentBytes ? { segmentBytes: options.walSegmentBytes } : {}),
    onFlush: ({ writeMs, syncMs, bytes }) => {
      if (syncMs !== undefined && syncMs > 1000) {
        options.logger.warn('slow fdatasync', { took: formatGoDuration(syncMs), 'expected-duration': '1s' });
      }
      measures.logWrites.observe(writeMs / 1000);
      if (syncMs !== undefined) measures.logSyncs.observe(syncMs / 1000);
      measures.logBytes += bytes;
    },
  };
}

/** A disk whose files are never synced, for `--unsafe-no-fsync`. */
function withoutSyncs<Target extends Pick<Disk, 'open' | 'urgent'>>(disk: Target): Target {
  const replacing = <Target extends object>(target: Target, replaced: Partial<Record<keyof Target, unknown>>) =>
    new Proxy(target, {
      get(_, name) {
        const value: unknown = Reflect.get(Object.hasOwn(replaced, name) ? replaced : target, name);
        return typeof value === 'function' ? value.bind(target) : value;
      },
    });
  const open: Disk['open'] = async (path, mode) => {
    const file = await disk.open(path, mode);
    return replacing(file, { sync: async () => {}, writeDurably: file.writeAll });
  };
  return replacing(disk, { open, urgent: disk.urgent && withoutSyncs(disk.urgent) } as Record<keyof Target, unknown>);
}

/** Whether no leader has written to the log: it has at most what a founder or a restore writes by itself. */
export function isUnused({ entries, snapshot }: BootedLog): boolean {
  return (entries.at(-1) ?? snapshot).term <= foundingTerm;
}

/**
 * The fingerprint of the data that the log begins with. A log that reaches back to the first entry begins with no data.
 * Undefined if it is not known, as after a restore by etcdutl.
 */
export function startingFingerprint({ fingerprint, snapshot, entries }: BootedLog): string | undefined {
  return fingerprint ?? (snapshot.index === 0 && entries.length > 0 ? emptyFingerprint : undefined);
}
