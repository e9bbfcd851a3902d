import { access, constants, open, readdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';

/** Linux's O_TMPFILE. Such a file never has a name, so neither a copy of the directory nor a crash can keep it. */
const unnamedFile = 0o20000000 | constants.O_DIRECTORY | constants.O_WRONLY;

/** Of the log's segments, only so many of the newest are looked at. */
const segmentsMax = 64;

const codeOf = (error: unknown) => (error as NodeJS.ErrnoException).code;

/** Rejects unless a file can be created in the directory. */
export async function requireWritable(directory: string): Promise<void> {
  const create = async (path: string, flags: number | string) => (await open(path, flags, 0o600)).close();
  try {
    // Not every file system has unnamed files. If it fails for another reason, so does a named one.
    if (process.platform === 'linux' && (await create(directory, unnamedFile).then(() => true, String)) === true)
      return;
    const path = join(directory, 'start-check.tmp');
    await create(path, 'w');
    await rm(path, { force: true });
  } catch (cause) {
    const reason = (cause as Error).message.replace(/, \w+ '.*/s, '');
    throw new Error(`cannot create a file in ${directory}: ${reason}`, { cause });
  }
}

/** Rejects unless the directory has files with this ending, and they can be opened for writing. */
export async function requireFiles(directory: string, ending: string, mayBeNone = false): Promise<void> {
  const names = (await readdir(directory)).filter((name) => name.endsWith(ending)).sort();
  if (names.length === 0 && !mayBeNone) throw new Error(`there is no ${ending} file in ${directory}`);
  for (const name of names.slice(-segmentsMax)) await mayOpen(join(directory, name), 'r+');
}

/** Rejects unless a log can be appended to this file, or created in its place. */
export async function requireAppendable(path: string): Promise<void> {
  if (!(await mayOpen(path, 'append'))) await requireWritable(dirname(path));
}

/** Resolves with whether the file exists, and rejects if it may not be opened. */
export async function mayOpen(path: string, purpose: 'r' | 'r+' | 'append'): Promise<boolean> {
  const { R_OK, W_OK, O_RDONLY, O_RDWR, O_WRONLY, O_APPEND, O_NONBLOCK } = constants;
  const ways = { r: [R_OK, O_RDONLY], 'r+': [R_OK | W_OK, O_RDWR], append: [W_OK, O_WRONLY | O_APPEND] } as const;
  const [rights, flags] = ways[purpose];
  try {
    // Closing a file flushes it on some file systems. But `access` ignores capabilities, so a refusal is tried out.
    await access(path, rights).catch(async () => (await open(path, flags | O_NONBLOCK)).close());
    return true;
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return false;
    throw error;
  }
}
