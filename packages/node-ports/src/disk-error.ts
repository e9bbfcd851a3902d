import { DiskError, type DiskErrorCode } from '@quorate/ports';

const codes: Readonly<Record<string, DiskErrorCode>> = {
  ENOENT: 'not-found',
  ENOTDIR: 'not-found',
  EEXIST: 'exists',
  ENOTEMPTY: 'exists',
  ENOSPC: 'no-space',
  EDQUOT: 'no-space',
  EFBIG: 'no-space',
  EROFS: 'read-only',
  EACCES: 'read-only',
  EPERM: 'read-only',
  EMFILE: 'too-many-files',
  ENFILE: 'too-many-files',
};

/** What an operator can do about the error. */
const ways: Partial<Record<DiskErrorCode, string>> = {
  'no-space': 'the disk is full: free some space',
  'read-only': 'it is not writable: mount the disk read-write, or give the user of this process write permission',
  'too-many-files': 'raise the limit on open files (ulimit -n, or LimitNOFILE= in the systemd unit)',
};

/**
 * Converts an error from Node to a `DiskError`. The message contains the system's own text and advice; `cause` is the
 * original error.
 */
export function toDiskError(cause: unknown, operation: string, path: string): DiskError {
  const system = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
  const reason = cause instanceof Error ? cause.message : String(cause);
  const code = codes[system] ?? 'io';
  const way = system === 'ENOTDIR' ? 'a part of this path is a file: choose another directory' : ways[code];
  if (system === 'ERR_ACCESS_DENIED' && operation === 'sync') {
    const message = `cannot sync ${path}: Node's --permission disables that whatever it allows; start Node without it`;
    return new DiskError(code, path, message, { cause });
  }
  return new DiskError(code, path, `cannot ${operation} ${path}: ${reason}${way ? `; ${way}` : ''}`, { cause });
}
