import { type Clock, type Disk, type Failpoints, mark } from '@quorate/ports';
import type { ConfState, Entry, HardState, WalSnapshot } from '@quorate/protocol';
import type { FoundingLog } from '@quorate/snapshot';
import { decodeLogIdentity, emptyFingerprint, encodeLogIdentity, type LogIdentity } from '@quorate/snapshot/internal';
import { type FlushReport, validSnapshotRecords, Wal, type WalRepair } from '@quorate/wal';
import { IncompleteLogError } from '../member-error.ts';

/** The log at the start of a member. */
export interface BootedLog {
  readonly wal: Wal;
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** Of the data that the cluster was restored from, if the log records it. */
  readonly fingerprint?: string | undefined;
  /** The newest recorded snapshot; index 0 if there is none. */
  readonly snapshot: { readonly index: number; readonly term: number; readonly confState: ConfState | undefined };
  readonly hardState: HardState;
  /** All entries after the snapshot. */
  readonly entries: Entry[];
  readonly repaired: WalRepair | undefined;
}

export interface LogPlace {
  readonly disk: Disk;
  readonly directory: string;
  readonly clock: Clock;
  readonly segmentBytes?: number;
  readonly pendingBytesMax?: number;
  readonly onFlush?: (report: FlushReport) => void;
  readonly failpoints?: Failpoints;
}

/** Creates the log of a new member. `first` holds the cluster's first entries if the member is one of its founders. */
export async function createBootLog(
  place: LogPlace,
  identity: LogIdentity,
  first: FoundingLog | undefined,
): Promise<BootedLog> {
  const { nodeId: memberId, clusterId, fingerprint } = identity;
  const wal = await Wal.create({ ...place, metadata: encodeLogIdentity(identity) });
  if (first) await wal.append(first.hardState, first.entries);
  return {
    wal,
    memberId,
    clusterId,
    fingerprint,
    snapshot: { index: 0, term: 0, confState: undefined },
    hardState: first?.hardState ?? { term: 0, vote: 0n, commit: 0 },
    entries: first?.entries ?? [],
    repaired: undefined,
  };
}

/**
 * Opens the log of a member that has run before. A founder that crashed before its first entries were written gets them
 * again from `firstOf`.
 */
export async function openBootLog(
  place: LogPlace,
  firstOf: (memberId: bigint) => FoundingLog | undefined,
): Promise<BootedLog> {
  const records = await validSnapshotRecords(place.disk, place.directory);
  const snapshot = newestOf(records);
  const position = { index: snapshot?.index ?? 0, term: snapshot?.term ?? 0 };
  const opened = await Wal.open({ ...place, from: position });
  const { nodeId, clusterId, fingerprint } = decodeLogIdentity(opened.metadata);
  if (nodeId === 0n || clusterId === 0n) {
    await opened.wal.close();
    throw new IncompleteLogError(
      `the log in ${place.directory} does not say which member it belongs to; move the data directory away, then remove the member and add it again`,
    );
  }
  let { hardState, entries } = opened;
  // The hard state is the last part of the first write. If it is missing, that write was torn.
  const unfinished = hardState.term === 0 && position.index === 0;
  const first = unfinished ? firstOf(nodeId) : undefined;
  if (first) {
    mark('a founder writes its first entries again');
    await opened.wal.append(first.hardState, first.entries);
    ({ hardState, entries } = first);
  }
  return {
    wal: opened.wal,
    memberId: nodeId,
    clusterId,
    fingerprint,
    snapshot: { ...position, confState: snapshot?.confState },
    hardState,
    entries,
    repaired: opened.repaired,
  };
}

/**
 * The fingerprint of the data that the log begins with. A log that reaches back to the first entry begins with no data.
 * Undefined if it is not known, as after a restore by etcdutl.
 */
export function startingFingerprint({ fingerprint, snapshot, entries }: BootedLog): string | undefined {
  return fingerprint ?? (snapshot.index === 0 && entries.length > 0 ? emptyFingerprint : undefined);
}

/**
 * The newest record is not always the last one. A snapshot that this member started before it received the leader's may
 * be recorded after it, and the log does not have the entries between the two.
 */
function newestOf(records: readonly WalSnapshot[]): WalSnapshot | undefined {
  return records.reduce<WalSnapshot | undefined>(
    (newest, record) => (newest === undefined || record.index >= newest.index ? record : newest),
    undefined,
  );
}
