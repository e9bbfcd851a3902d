export type SnapshotErrorCode =
  /** the file has no sha256 at its end, and the check was not skipped */
  | 'no-hash'
  /** the sha256 at the end does not match the content */
  | 'hash-mismatch'
  /** the database in the file is damaged; the message says where */
  | 'corrupt'
  /** the stream ended too early or did not contain a snapshot */
  | 'incomplete'
  /** the directory to create already exists */
  | 'not-empty'
  /** a member is running on the directory to replace */
  | 'in-use'
  /** the initial cluster is invalid, or the options contradict each other or the snapshot */
  | 'invalid-option';

/** All errors of this package, except those of the disk, the log and the database. */
export class SnapshotError extends Error {
  override readonly name = 'SnapshotError';
  readonly code: SnapshotErrorCode;

  constructor(code: SnapshotErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
