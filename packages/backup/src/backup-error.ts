export type BackupErrorCode =
  /** there is no object of that name */
  | 'missing'
  /** an object is incomplete or its checksum does not match */
  | 'damaged'
  /** the content is encrypted and the key is missing or another one */
  | 'key'
  /** no backup reaches the recovery point */
  | 'unreachable'
  /** the time or revision fits several recovery points */
  | 'ambiguous'
  /** changes may be missing from the state that was asked for */
  | 'uncertain'
  /** others change the same keys all the time */
  | 'busy'
  /** the restored data is not that of the cluster */
  | 'different'
  /** the target did not accept or return something; the message has its words */
  | 'target'
  /** this release cannot read the format */
  | 'unsupported'
  /** an option is invalid */
  | 'invalid-option';

/** All errors of this package, except those of the disk and the database. */
export class BackupError extends Error {
  override readonly name = 'BackupError';
  readonly code: BackupErrorCode;

  constructor(code: BackupErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** An object that cannot be read. A restore may succeed without it. */
export class DamagedObjectError extends BackupError {
  readonly objectName: string;

  constructor(objectName: string, what: string) {
    super('damaged', `${objectName} ${what}`);
    this.objectName = objectName;
  }
}

/** For `catch`: an object may be merged, expired, damaged or under another key, and then tells nothing. */
export function ignoreUnreadable(error: { readonly code?: string }): undefined {
  if (!['missing', 'damaged', 'key'].includes(error.code ?? '')) throw error;
}

/** The same where a segment that has been merged meanwhile needs another listing. */
export function ignoreUnlessMissing(error: { readonly code?: string }): undefined {
  if (error.code !== 'damaged' && error.code !== 'key') throw error;
}
