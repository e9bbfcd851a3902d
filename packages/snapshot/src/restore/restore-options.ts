import type { Database } from '@quorate/bbolt';
import type { Disk, DiskFile } from '@quorate/ports';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import { findLocalMember, parseInitialCluster, parsePeerUrls } from '../cluster/initial-cluster.ts';
import type { Progress } from '../database/save-snapshot.ts';
import { SnapshotError } from '../snapshot-error.ts';

/** Where a restored database comes from. */
export interface DatabaseOrigin {
  /** Shown in errors. */
  readonly name: string;
  /** Writes a whole database to an empty file. */
  fill(file: DiskFile): Promise<void>;
  /** Brings the opened database up to date. */
  complete?(database: Database): Promise<void>;
}

/** The new member and its cluster, as the flags of `etcdutl snapshot restore` describe them, with the same defaults. */
export interface NewMemberOptions {
  readonly disk: Disk;
  /** `--name`; `default`. */
  readonly name?: string;
  /** `--data-dir`; `<name>.etcd`. Must be missing or empty. */
  readonly dataDirectory?: string;
  /** `--wal-dir`; `<data-dir>/member/wal`. Must be missing or empty. */
  readonly walDirectory?: string;
  /** `--initial-cluster`; `default=http://localhost:2380`. */
  readonly initialCluster?: string;
  /** `--initial-cluster-token`; `etcd-cluster`. */
  readonly initialClusterToken?: string;
  /** `--initial-advertise-peer-urls`; `http://localhost:2380`. */
  readonly initialAdvertisePeerUrls?: string;
  /** `--bump-revision`: how much to increase the newest revision, so that watchers of the old cluster notice; 0. */
  readonly bumpRevision?: number;
  /**
   * `--mark-compacted`: marks everything up to the newest revision as compacted. Requires `bumpRevision`, and vice
   * versa.
   */
  readonly markCompacted?: boolean;
  /**
   * Set it if the database is only going to be read, and no member starts from it. That saves reading all of it for
   * the fingerprint by which members notice that they were restored from different data.
   */
  readonly isTemporary?: boolean;
  /** Set it if the restore runs whenever the directory is empty, as with `--if-missing`. The member is told so. */
  readonly isUnattended?: boolean;
}

/** The flags of `etcdutl snapshot restore`, with the same defaults. */
export interface RestoreOptions extends NewMemberOptions {
  /** The snapshot file, or with `skipHashCheck` a `db` copied from a data directory. */
  readonly snapshotPath: string;
  /** `--skip-hash-check`; false. */
  readonly skipHashCheck?: boolean;
  /** Called with the bytes of the database copied so far and the total. */
  readonly onProgress?: Progress;
}

/** The options with all defaults filled in. */
export interface RestorePlan {
  readonly disk: Disk;
  readonly dataDirectory: string;
  readonly walDirectory: string;
  readonly snapDirectory: string;
  /** In ascending order of their ids. */
  readonly members: readonly ClusterMember[];
  readonly local: ClusterMember;
  readonly bumpRevision: number;
  readonly isTemporary: boolean;
}

const defaultPeerUrl = 'http://localhost:2380';

/** Where the member's files go. */
export function directoriesOf({ name = 'default', dataDirectory = `${name}.etcd`, walDirectory }: NewMemberOptions) {
  return {
    dataDirectory,
    walDirectory: walDirectory ?? `${dataDirectory}/member/wal`,
    snapDirectory: `${dataDirectory}/member/snap`,
  };
}

/**
 * Fills in the defaults and checks that the options are consistent, before anything is written. Throws
 * `invalid-option`.
 */
export function planRestore(options: NewMemberOptions): RestorePlan {
  const { name = 'default', bumpRevision = 0, markCompacted = false } = options;
  if (!Number.isInteger(bumpRevision) || bumpRevision < 0) {
    throw new SnapshotError('invalid-option', `--bump-revision must be a whole number, 0 or more, got ${bumpRevision}`);
  }
  if (markCompacted !== bumpRevision > 0) {
    throw new SnapshotError('invalid-option', '--mark-compacted required if --revision-bump > 0');
  }
  const token = options.initialClusterToken ?? 'etcd-cluster';
  const members = parseInitialCluster(options.initialCluster ?? `default=${defaultPeerUrl}`, token);
  const advertised = parsePeerUrls(options.initialAdvertisePeerUrls ?? defaultPeerUrl);
  return {
    disk: options.disk,
    ...directoriesOf(options),
    members,
    local: findLocalMember(members, name, advertised),
    bumpRevision,
    isTemporary: options.isTemporary ?? false,
  };
}
