import type { Database } from '@quorate/bbolt';
import type { Disk, DiskFile } from '@quorate/ports';
import type { Progress } from '../database/save-snapshot.ts';
import { SnapshotError } from '../snapshot-error.ts';

/** Where a restored database comes from. */
export interface DatabaseOrigin {
  /** Shown in errors. */
  readonly name: string;
  /** The highest revision that the old cluster is known to have given out, if that is above the database's. */
  readonly highestRevision?: number;
  /** Writes a whole database to an empty file. */
  fill(file: DiskFile): Promise<void>;
  /** Brings the opened database up to date. */
  complete?(database: Database): Promise<void>;
}

/** The new member and its cluster. Most options are flags of `etcdutl snapshot restore`. */
export interface NewMemberOptions {
  readonly disk: Disk;
  /**
   * `--member`: the name of one of the snapshot's members. The new cluster has the snapshot's voters, under new ids.
   * It needs `dataDirectory`. The member's old files there and in `walDirectory` are set aside.
   */
  readonly member?: string;
  /** `--name`; `default`. With another name and no `initialCluster`, the cluster is the one that `member` gives. */
  readonly name?: string;
  /** `--data-dir`; `<name>.etcd`. Must be missing or empty, except with `member`. */
  readonly dataDirectory?: string;
  /** `--wal-dir`; `<data-dir>/member/wal`. Must be missing or empty, except with `member`. */
  readonly walDirectory?: string;
  /** `--initial-cluster`; `default=http://localhost:2380`. */
  readonly initialCluster?: string;
  /** `--initial-cluster-token`; `etcd-cluster`. */
  readonly initialClusterToken?: string;
  /** `--initial-advertise-peer-urls`; `http://localhost:2380`. */
  readonly initialAdvertisePeerUrls?: string;
  /**
   * `--bump-revision`: how much to increase the newest revision. Everything before is then marked as compacted. By
   * default, the revision moves past all that the old cluster gave out. 0 keeps revision and history, as etcd does.
   */
  readonly bumpRevision?: number;
  /** `--mark-compacted`: marks the history as compacted even if `bumpRevision` is 0. */
  readonly markCompacted?: boolean;
  /**
   * The time, in milliseconds since the Unix epoch. The default revision of a cluster of one follows from it. Without
   * it, that member raises its revision at its first start, as several members do.
   */
  readonly nowMs?: number;
  /**
   * Set it if the database is only going to be read, and no member starts from it. It then keeps its revision, and
   * is not read for the fingerprint by which members notice that they were restored from different data.
   */
  readonly isTemporary?: boolean;
  /** Set it if the restore runs whenever the directory is empty, as with `--if-missing`. The member is told so. */
  readonly isUnattended?: boolean;
}

/** The flags of `snapshot restore`. */
export interface RestoreOptions extends NewMemberOptions {
  /** The snapshot file, or with `skipHashCheck` a `db` copied from a data directory. */
  readonly snapshotPath: string;
  /** `--skip-hash-check`; false. */
  readonly skipHashCheck?: boolean;
  /** Called with the bytes of the database copied so far and the total. */
  readonly onProgress?: Progress;
}

/** Where a member's files go. */
export interface MemberDirectories {
  readonly dataDirectory: string;
  readonly memberDirectory: string;
  readonly walDirectory: string;
  readonly snapDirectory: string;
}

export const defaultName = 'default';

export function directoriesOf(options: NewMemberOptions): MemberDirectories {
  const trimmed = (path: string) => path.replace(/(?<=.)\/+$/, '');
  const dataDirectory = trimmed(options.dataDirectory ?? `${options.name ?? defaultName}.etcd`);
  const memberDirectory = `${dataDirectory}/member`;
  const walDirectory = trimmed(options.walDirectory ?? `${memberDirectory}/wal`);
  return { dataDirectory, memberDirectory, walDirectory, snapDirectory: `${memberDirectory}/snap` };
}

/** Checks what can be checked without the snapshot. Throws `invalid-option`. */
export function checkOptions({ member, name = member, dataDirectory, bumpRevision = 0 }: NewMemberOptions): void {
  const invalid = (message: string) => new SnapshotError('invalid-option', message);
  if (!Number.isInteger(bumpRevision) || bumpRevision < 0) {
    throw invalid(`--bump-revision must be a whole number, 0 or more, got ${bumpRevision}`);
  }
  if (member === undefined) return;
  if (name !== member) throw invalid(`--member ${member} and --name ${name} contradict each other: leave out --name`);
  if (dataDirectory === undefined) {
    throw invalid('--member needs the --data-dir with which that member starts, and its --wal-dir if it has one');
  }
}
