import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { shellWord } from '@quorate/go-text';
import { DiskError, recoveryAdvice } from '@quorate/ports';
import { SnapshotError } from '@quorate/snapshot';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { systemReason } from '../../text/system-reason.ts';

/** Hints on what to try next, by the code of the snapshot error. */
const hints: Readonly<Record<string, string>> = {
  'no-hash':
    'The file is incomplete, or it is the `db` of a data directory. In the second case, use --skip-hash-check.',
  'hash-mismatch': 'The file was damaged after it was saved: take another snapshot.',
  'not-empty':
    'Choose a --data-dir that does not exist yet. To replace the files of a stopped member, use --member NAME.',
};

/** How packed files begin, and the commands that unpack them. k3s and RKE2 zip their snapshots. */
const packings = [
  { name: 'a zip file', start: 'PK\x03\x04', command: 'unzip' },
  { name: 'compressed with gzip', start: '\x1f\x8b', command: 'gunzip -k' },
  { name: 'compressed with zstd', start: '\x28\xb5\x2f\xfd', command: 'unzstd' },
  { name: 'compressed with xz', start: '\xfd7zXZ', command: 'unxz -k' },
  { name: 'compressed with bzip2', start: 'BZh', command: 'bunzip2 -k' },
  { name: 'compressed with lz4', start: '\x04\x22\x4d\x18', command: 'unlz4' },
  { name: 'a tar file', start: 'ustar', at: 257, command: 'tar -xf' },
];

/** Converts a failed file operation to the error that the command ends with. */
export function fileFailure(error: unknown): unknown {
  if (error instanceof CtlError) return error;
  if (error instanceof SnapshotError) return new CtlError(exitCode.error, error.message, hints[error.code]);
  if (error instanceof DiskError) return new CtlError(exitCode.error, diskReason(error));
  // Errors from the log and the database are reported as they are, and not as a crash.
  return error instanceof Error && 'code' in error ? new CtlError(exitCode.error, error.message) : error;
}

/** The same for a file that the user gave as a snapshot. A member's files need other advice when they are damaged. */
export function snapshotFailure(error: unknown, path?: string): unknown {
  const start = path === undefined || error instanceof CtlError ? '' : startOf(path);
  const packing = packings.find((each) => start.startsWith(each.start, each.at));
  if (path !== undefined && packing !== undefined) {
    return new CtlError(
      exitCode.error,
      `${path} is ${packing.name}: unpack it first`,
      `${packing.command} ${shellWord(path)}`,
    );
  }
  const failure = fileFailure(error);
  const advice = `; ${recoveryAdvice}`;
  if (!(failure instanceof CtlError) || !failure.message.endsWith(advice)) return failure;
  const problem = failure.message.slice(0, -advice.length);
  return new CtlError(exitCode.error, problem, 'This is not a snapshot, or it is damaged: use another file.');
}

/** The first bytes of a file, one character for each; empty if it cannot be read. */
function startOf(path: string): string {
  const start = Buffer.alloc(512);
  try {
    // Opening a pipe would wait for a writer.
    if (!statSync(path).isFile()) return '';
    const file = openSync(path, 'r');
    using _ = { [Symbol.dispose]: () => closeSync(file) };
    return start.toString('latin1', 0, readSync(file, start));
  } catch {
    return '';
  }
}

/** Names the failed system call, the file and the reason: `open /x: no such file or directory`. */
export function diskReason({ path, message, cause }: DiskError): string {
  const isOfSystem = cause instanceof Error && 'syscall' in cause;
  return isOfSystem ? `${String(cause.syscall)} ${path}: ${systemReason(cause)}` : message;
}
