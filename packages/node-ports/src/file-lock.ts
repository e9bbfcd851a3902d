import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { DiskError } from '@quorate/ports';
import { lockFiles } from './blocking-calls.ts';
import { toDiskError } from './disk-error.ts';

/** Releases a lock. Undefined if closing the file is enough. */
export type LockRelease = (() => void) | undefined;

/** Exit status of flock(1) if another process holds the lock. */
const conflictStatus = 1;

/**
 * The status to ask for if another process holds the lock that `--fcntl` takes. BusyBox and older versions do not know
 * this option, and BusyBox then ends with 1.
 */
const fcntlConflictStatus = 75;

/** How often flock(1) is run if signals keep ending it. */
const runsMax = 3;

/**
 * Locks an open file against all other handles. Node has no function for this, so it runs flock(1) from util-linux,
 * which inherits the file as descriptor 3. The lock belongs to the open file description, which both processes share.
 * It therefore outlives the child process, and ends when we close the file or our process ends. It also keeps out etcd
 * and bbolt, which lock their database in the same way. If flock(1) supports `--fcntl` (2.41 or newer), it also takes
 * the other kind of Linux lock, which etcd uses for log segments. If the program is missing, a lock file with our
 * process id is used instead.
 */
export async function lockFile(descriptor: number, path: string): Promise<LockRelease> {
  const options = ['--fcntl', '--conflict-exit-code', String(fcntlConflictStatus)];
  // Both at once: each takes several milliseconds, and short commands wait for them.
  const both = [runFlock(descriptor, path, []), runFlock(descriptor, path, options)] as const;
  // If one fails, the caller closes the file. The other must not run again after that, on a reused descriptor.
  await Promise.allSettled(both);
  const [status, fcntlStatus] = await Promise.all(both);
  if (status === 'missing') return lockByProcessId(path);
  if (status === conflictStatus || fcntlStatus === fcntlConflictStatus) throw lockedError(path);
  if (status !== 0) throw new DiskError('io', path, `cannot lock ${path}: flock ended with status ${status}`);
  return undefined;
}

/**
 * Ctrl-C and a service manager's stop also reach our children. A flock(1) that they end has said nothing about the
 * lock, so it is run again. If it had taken the lock already, taking it again changes nothing.
 */
async function runFlock(descriptor: number, path: string, options: readonly string[]): Promise<number | 'missing'> {
  for (let runs = 1; ; runs++) {
    const end = await spawnFlock(descriptor, path, options);
    if (typeof end === 'number' || end === 'missing') return end;
    if (runs === runsMax) throw new DiskError('io', path, `cannot lock ${path}: flock was ended by ${end}`);
  }
}

function spawnFlock(
  descriptor: number,
  path: string,
  options: readonly string[],
): Promise<number | NodeJS.Signals | 'missing'> {
  return new Promise((resolve, reject) => {
    const child = spawn('flock', [...options, '-n', '-x', '3'], { stdio: ['ignore', 'ignore', 'ignore', descriptor] });
    child.once('error', (error) => {
      if ('code' in error && error.code === 'ENOENT') resolve('missing');
      else reject(toDiskError(error, 'run flock on', path));
    });
    child.once('exit', (status, signal) => resolve(signal ?? status ?? 128));
  });
}

/** What the lock files of this process contain. */
const held = new Set<string>();

/**
 * Locks with a file `<path>.lock` that contains our process id. A lock file left by a process that no longer exists is
 * replaced. This is weaker than a system lock: if the process id has been reused by another program, the file stays
 * locked until it is removed by hand, and processes in different containers do not keep each other out.
 */
export function lockByProcessId(path: string): LockRelease {
  const lockPath = `${path}.lock`;
  const content = `${process.pid} ${randomUUID()}`;
  for (let attempt = 0; attempt < 2; attempt++) {
    try {
      lockFiles.writeFileSync(lockPath, content, { flag: 'wx', mode: 0o600 });
      held.add(content);
      return () => {
        held.delete(content);
        // If the directory has been renamed, the lock file stays. It no longer counts, because it is not in `held`.
        lockFiles.rmSync(lockPath, { force: true });
      };
    } catch (cause) {
      const error = toDiskError(cause, 'create', lockPath);
      if (error.code !== 'exists') throw error;
    }
    if (isHeld(lockFiles.readFileSync(lockPath, 'utf8'))) break;
    lockFiles.rmSync(lockPath, { force: true });
  }
  throw lockedError(path);
}

/** In a container, the server often has the process id of its predecessor, so our own id alone proves nothing. */
function isHeld(content: string): boolean {
  const owner = Number.parseInt(content, 10);
  if (!Number.isSafeInteger(owner) || owner < 1) return false;
  if (owner === process.pid) return held.has(content);
  try {
    process.kill(owner, 0);
    return true;
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
}

function lockedError(path: string): DiskError {
  return new DiskError('locked', path, `${path} is locked by another process`);
}
