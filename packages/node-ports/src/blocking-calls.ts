// Every call with which a member's thread may wait for the system, by purpose. While it waits, no heartbeat is sent and
// no client is served. `tools/tidy` refuses such calls anywhere else, and in files that an entry does not name.

import fs from 'node:fs';

type Files<Name extends keyof typeof fs> = Pick<typeof fs, Name>;

/**
 * Reads pages of the database. The system's cache serves one in microseconds, a tenth of a trip to another thread. Each
 * read is timed, and callers fetch in the background while the file is slow.
 *
 * Used by: node-file.ts
 */
export const databaseFiles: Files<'readSync'> = fs;

/**
 * Opens logs at the start, and writes to pipes and terminals, which do not block. A file gets its lines in this way
 * only until its own thread has started, or if the process may have no threads.
 *
 * Used by: log-calls.ts, open-log-output.ts, rotating-file.ts
 */
export const logFiles: Files<
  'openSync' | 'writeSync' | 'fstatSync' | 'lstatSync' | 'statSync' | 'ftruncateSync' | 'renameSync' | 'closeSync'
> = fs;

/**
 * Prints when the process is about to end, or is a command that serves nobody. There may be no later turn.
 *
 * Used by: program-output.ts, open-failpoints.ts
 */
export const lastWords: Files<'writeSync' | 'fstatSync'> = fs;

/**
 * Waits for the last lines of a log when it is closed, or when the process ends and has no event loop any more.
 *
 * Used by: gap-recorder.ts
 */
export function sleepAtExit(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

/**
 * Reads settings, and looks for the programs and folders that a message names. This happens before the member runs, or
 * after it has failed to start.
 *
 * Used by: run-program.ts, environment.ts, former-flags.ts, jwt-tokens.ts, discover-endpoints.ts, find-program.ts,
 * start-failure.ts, exit-despite-hung-files.ts
 */
export const startupFiles: Files<'readFileSync' | 'existsSync' | 'accessSync'> = fs;

/**
 * Takes and releases a lock where flock(1) is missing, when the member opens or closes its files.
 *
 * Used by: file-lock.ts
 */
export const lockFiles: Files<'readFileSync' | 'writeFileSync' | 'rmSync'> = fs;

/**
 * Reads certificates and keys, a few kilobytes, at the start. A running member reads them again only after a look in
 * the background has shown that their file system responds and that they have changed.
 *
 * Used by: tls-material.ts, watched-material.ts
 */
export const tlsFiles: Files<'readFileSync' | 'statSync'> = fs;

/**
 * Stores the certificate of `--auto-tls`: at the first start, and when it expires, which is once a year at most.
 *
 * Used by: self-signed.ts
 */
export const ownCertificateFiles: Files<
  'existsSync' | 'readFileSync' | 'mkdirSync' | 'writeFileSync' | 'renameSync' | 'openSync' | 'fsyncSync' | 'closeSync'
> = fs;

/**
 * Reads the machine's settings in /etc: its authorities once, and those for names whenever they change. The C library
 * and Node read them in the same way, and a lookup must not wait for a thread.
 *
 * Used by: machine-authorities.ts, system-files.ts
 */
export const systemFiles: Files<'readFileSync' | 'statSync' | 'readdirSync' | 'readlinkSync'> = fs;

/**
 * Reads /proc, which is the kernel's memory and no disk.
 *
 * Used by: proc-file.ts
 */
export const kernelFiles: Files<'readFileSync' | 'statSync' | 'readdirSync'> = fs;

/**
 * Asks for the free space of the data directory between the steps of a restore. A local file system has it in memory.
 *
 * Used by: free-bytes.ts
 */
export const freeSpace: Files<'statfsSync'> = fs;
