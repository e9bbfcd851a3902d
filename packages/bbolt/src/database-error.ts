import { recoveryAdvice } from '@quorate/ports';

export type DatabaseErrorCode =
  /** the file is not a bbolt database or has an unsupported version */
  | 'not-a-database'
  /** the file is damaged: the message names the page and the problem */
  | 'corrupt'
  /** another process, or another handle, has it open */
  | 'locked'
  /** the database was closed, or is being closed */
  | 'closed'
  /** a write or sync failed earlier, so later changes may not be durable: reopen the file */
  | 'write-failed'
  | 'read-only'
  | 'transaction-closed'
  /** a write transaction is already open */
  | 'write-in-progress'
  /** too many commits are not durable yet */
  | 'commit-queue-full'
  | 'cursor-unpositioned'
  | 'key-required'
  | 'key-too-large'
  | 'value-too-large'
  /** a nested bucket was found where a value was expected, or the other way round */
  | 'incompatible-value'
  | 'invalid-option'
  | 'defragment-in-progress'
  /** the copy could not be written; the database is unchanged and remains usable */
  | 'defragment-failed';

/** All errors of this package, except failed assertions and the disk's own errors when opening a file. */
export class DatabaseError extends Error {
  override readonly name = 'DatabaseError';
  readonly code: DatabaseErrorCode;

  constructor(code: DatabaseErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** An error for a damaged file. The message says what is wrong and what to do. */
export function damagedFile(path: string | undefined, problem: string, options?: ErrorOptions): DatabaseError {
  return new DatabaseError('corrupt', `${path}: ${problem}; ${recoveryAdvice}`, options);
}
