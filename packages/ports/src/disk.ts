/** Why a disk operation failed, in terms that do not depend on the operating system. */
export type DiskErrorCode = 'not-found' | 'exists' | 'no-space' | 'read-only' | 'locked' | 'too-many-files' | 'io';

/** A failed disk operation. `code` is stable; the message names the operation and the path. */
export class DiskError extends Error {
  override readonly name = 'DiskError';
  readonly code: DiskErrorCode;
  readonly path: string;

  constructor(code: DiskErrorCode, path: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
    this.path = path;
  }
}

/**
 * An open file. Positions and sizes are bytes from the start of the file. A write is durable only after a `sync` that
 * began once the write had finished. Until then, a crash may keep it, lose it, or keep only some of its sectors. Every
 * method rejects (or throws) a `DiskError`.
 */
export interface DiskFile {
  readonly path: string;
  /** The file's size in bytes. */
  size(): Promise<number>;
  /**
   * Reads up to `target.length` bytes at `position`; resolves to the number read, which is less than requested only at
   * the end of the file.
   */
  read(target: Uint8Array, position: number): Promise<number>;
  /** The same, synchronously. For reads that the operating system's page cache can serve in microseconds. */
  readNow(target: Uint8Array, position: number): number;
  /** Whether `readNow` had to wait for the medium lately, so that `read` is better for whatever else goes on. */
  readonly isSlow: boolean;
  /** Writes all of `source` at `position`, extending the file if needed. */
  write(source: Uint8Array, position: number): Promise<void>;
  /** Writes all of `sources`, one after the other, from `position` on, in as few system calls as possible. */
  writeAll(sources: readonly Uint8Array[], position: number): Promise<void>;
  /**
   * Like `writeAll`, but resolves only when these bytes and the file's size are durable. Earlier writes still need a
   * `sync`.
   */
  writeDurably(sources: readonly Uint8Array[], position: number): Promise<void>;
  /** Sets the size; bytes added are zero. */
  truncate(size: number): Promise<void>;
  /** Whether the file has no name left, not even a hard link, so that closing it frees its space. */
  isUnlinked?(): Promise<boolean>;
  /** Whether it is certain that nobody else has the file open, in any process. */
  isOnlyOpenHere?(): Promise<boolean>;
  /** Makes the data written so far durable, with the file's size (fdatasync). */
  sync(): Promise<void>;
  /**
   * Takes an exclusive advisory lock, which `close` releases. Rejects with `locked` if another process or handle holds
   * it.
   */
  lock(): Promise<void>;
  /** Closes the file. This does not make unsynced data durable. */
  close(): Promise<void>;
}

/** How `Disk.open` handles existing and missing files. */
export type OpenMode =
  /** must exist, only read */
  | 'read'
  /** must exist, read and written */
  | 'read-write'
  /** created if it does not exist */
  | 'create'
  /** must not exist yet */
  | 'create-new';

/**
 * The file system for the core packages. Paths are absolute or relative to the process, with `/`. Directory entries
 * (creations, renames, removals) are durable only after `syncDirectory` on their directory.
 */
export interface Disk {
  open(path: string, mode: OpenMode): Promise<DiskFile>;
  /** Names (not paths) of the entries of a directory, sorted. Rejects with `not-found`. */
  list(path: string): Promise<string[]>;
  /** The same for a directory that may have millions. Each page is sorted, and up to 1000 names come in one. */
  listInPages?(path: string): AsyncIterable<string[]>;
  /** Whether the path is a file or a directory; undefined if it does not exist. */
  kind(path: string): Promise<'file' | 'directory' | undefined>;
  /**
   * When a file was created; undefined if the file system does not record that. A rename keeps it, and a copy has its
   * own. Only equality has a meaning.
   */
  birthOf(path: string): Promise<bigint | undefined>;
  /** Whether the last change of a file was not a write. Programs that restore a file set its times afterwards. */
  wasRetouched?(path: string): Promise<boolean>;
  /** Creates a directory and any missing parents, with mode 0700. Does nothing if it exists. */
  makeDirectory(path: string): Promise<void>;
  /** Renames a file or directory; replaces an existing file at `to`. */
  rename(from: string, to: string): Promise<void>;
  /** Removes a file. Rejects with `not-found` if it does not exist. */
  remove(path: string): Promise<void>;
  /** Removes a directory with everything in it. Does nothing if it does not exist. */
  removeTree(path: string): Promise<void>;
  /** Removes a directory if it is empty, and otherwise does nothing. Others may add to it at any time. */
  removeIfEmpty?(path: string): Promise<void>;
  syncDirectory(path: string): Promise<void>;
  /** Gives a path the owner and group of `ownerOf`, as far as this process may, and the mode of `modeOf`. */
  copyAccess?(path: string, from: { readonly ownerOf: string; readonly modeOf?: string | undefined }): Promise<void>;
  /** The same file system for a log. Without it, the log's calls wait in line with all others. */
  readonly urgent?: UrgentDisk | undefined;
}

/**
 * Calls that never wait behind other work of the process, nor do the writes and syncs of the files that it opens. They
 * run one at a time, so use it only for what an append has to wait for.
 */
export type UrgentDisk = Pick<Disk, 'open' | 'rename' | 'syncDirectory' | 'birthOf'>;

/** The parent directory of a path. */
export function parentOf(path: string): string {
  const slash = path.lastIndexOf('/');
  if (slash < 0) return '.';
  return slash === 0 ? '/' : path.slice(0, slash);
}

/** Creates a directory and any missing parents, and makes their names durable. */
export async function makeDurableDirectory(disk: Disk, path: string): Promise<void> {
  const parent = parentOf(path);
  if (path === parent) return;
  if ((await disk.kind(path)) === 'directory') {
    // The process that created it may have died before its sync. The parent may be one that we cannot read or sync.
    await disk.syncDirectory(parent).catch(() => {});
    return;
  }
  // One at a time, so that only the innermost directory that exists can lack a durable name.
  await makeDurableDirectory(disk, parent);
  await disk.makeDirectory(path);
  await disk.syncDirectory(parent);
}

/** Added to every error message about a member's damaged or incomplete files. */
export const recoveryAdvice =
  'if other members have the data, remove this member from the cluster and add it again with an empty data directory ' +
  '(`quoratectl member replace`); otherwise restore a snapshot into a new data directory with `quoratectl snapshot restore`';
