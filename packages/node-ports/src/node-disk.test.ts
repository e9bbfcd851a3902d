import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { DiskError } from '@quorate/ports';
import { diskChecks } from '@quorate/ports/simulated';
import { afterAll, describe, expect, it } from 'vitest';
import { toDiskError } from './disk-error.ts';
import { lockByProcessId } from './file-lock.ts';
import { NodeDisk } from './node-disk.ts';

const scratch = fs.mkdtempSync(join(tmpdir(), 'quorate-node-disk-'));
const disk = new NodeDisk();

afterAll(() => fs.rmSync(scratch, { recursive: true }));

function freshDirectory(): string {
  return fs.mkdtempSync(join(scratch, 'd-'));
}

describe('is a disk:', () => {
  it.each(diskChecks)('$name', async ({ run }) => {
    await run(disk, freshDirectory());
  });
});

it('only the owner may read what it creates', async () => {
  const directory = freshDirectory();
  await disk.makeDirectory(`${directory}/a/b`);
  await (await disk.open(`${directory}/a/b/f`, 'create')).close();
  expect(fs.statSync(`${directory}/a`).mode & 0o777).toBe(0o700);
  expect(fs.statSync(`${directory}/a/b`).mode & 0o777).toBe(0o700);
  expect(fs.statSync(`${directory}/a/b/f`).mode & 0o777).toBe(0o600);
});

it('a file keeps its birth through a write and a rename, and a copy has another', async ({ skip }) => {
  const directory = freshDirectory();
  fs.writeFileSync(`${directory}/a`, 'one');
  const birth = await disk.birthOf(`${directory}/a`);
  if (birth === undefined) skip('this file system records no time of creation');
  // File times advance in steps of some milliseconds.
  await setTimeout(30);
  fs.appendFileSync(`${directory}/a`, 'two');
  fs.renameSync(`${directory}/a`, `${directory}/b`);
  fs.cpSync(`${directory}/b`, `${directory}/c`, { preserveTimestamps: true });
  expect(await disk.birthOf(`${directory}/b`)).toBe(birth);
  expect([birth, undefined]).not.toContain(await disk.birthOf(`${directory}/c`));
});

it('reports a directory that cannot be created', async () => {
  await expect(new NodeDisk().makeDirectory('/proc/quorate/data')).rejects.toMatchObject({ code: 'not-found' });
  await expect(new NodeDisk().makeDirectory('/proc/version/data')).rejects.toMatchObject({ code: 'not-found' });
});

it('translates system errors into the port’s error codes', () => {
  const system = (code: string): Error => Object.assign(new Error(`${code}: some reason`), { code });
  const seen = ['ENOENT', 'EEXIST', 'ENOSPC', 'EDQUOT', 'EROFS', 'EACCES', 'EMFILE', 'ENFILE', 'EIO', 'EOTHER'].map(
    (code) => toDiskError(system(code), 'write', '/f').code,
  );
  expect(seen).toEqual([
    'not-found',
    'exists',
    'no-space',
    'no-space',
    'read-only',
    'read-only',
    'too-many-files',
    'too-many-files',
    'io',
    'io',
  ]);
  expect(toDiskError(system('EIO'), 'write', '/f').message).toBe('cannot write /f: EIO: some reason');
  expect(toDiskError(system('ENOSPC'), 'write', '/f').message).toBe(
    'cannot write /f: ENOSPC: some reason; the disk is full: free some space',
  );
});

/** Locks a new file with a shell script in the place of flock(1). */
async function lockWith(script: string): Promise<void> {
  const programs = freshDirectory();
  fs.writeFileSync(join(programs, 'flock'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const file = await disk.open(join(freshDirectory(), 'f'), 'create');
  const { PATH } = process.env;
  process.env.PATH = `${programs}:${PATH}`;
  try {
    await file.lock();
  } finally {
    process.env.PATH = PATH;
    await file.close();
  }
}

it('a flock without --fcntl, like that of BusyBox, is enough', async () => {
  await expect(lockWith('case $1 in --*) exit 1 ;; esac')).resolves.toBeUndefined();
});

describe('a signal that ends flock, as Ctrl-C does,', () => {
  const endedOnce = '[ -e "$0$1" ] || { : >"$0$1"; kill -TERM $$; }';

  it('does not keep a free file from being locked', async () => {
    await expect(lockWith(endedOnce)).resolves.toBeUndefined();
  });

  it.each([
    ['flock', 'case $1 in -n) ENDED; exit 1 ;; esac'],
    ['fcntl', 'case $1 in --fcntl) ENDED; exit 75 ;; esac'],
  ])("does not hide another process's %s lock", async (_, script) => {
    await expect(lockWith(script.replace('ENDED', () => endedOnce))).rejects.toMatchObject({ code: 'locked' });
  });

  it('is named if it comes every time', async () => {
    await expect(lockWith('kill -TERM $$')).rejects.toThrow(/cannot lock .*: flock was ended by SIGTERM/);
  });

  it('leaves no flock running on a file that the caller then closes', async () => {
    const ended = join(freshDirectory(), 'ended');
    const script = `case $1 in -n) kill -TERM $$ ;; *) sleep 0.3; : >'${ended}' ;; esac`;
    await expect(lockWith(script)).rejects.toThrow(DiskError);
    expect(fs.existsSync(ended)).toBe(true);
  });
});

it('a lock by process id keeps others out, ends with its release, and one of a dead process is taken over', () => {
  const path = `${freshDirectory()}/f`;
  const release = lockByProcessId(path);
  expect(() => lockByProcessId(path)).toThrow(DiskError);
  release?.();
  lockByProcessId(path)?.();
  // No system has process ids this high.
  fs.writeFileSync(`${path}.lock`, '999999999\n');
  lockByProcessId(path)?.();
  expect(fs.existsSync(`${path}.lock`)).toBe(false);
});

it('a lock by process id does not outlive a process in a container, whose successor has the same id', () => {
  const path = `${freshDirectory()}/f`;
  fs.writeFileSync(`${path}.lock`, `${process.pid}\n`);
  const release = lockByProcessId(path);
  expect(() => lockByProcessId(path)).toThrow(DiskError);
  release?.();
});

it('a lock by process id ends with its release even if its directory has been renamed', () => {
  const directory = freshDirectory();
  const release = lockByProcessId(`${directory}/f`);
  fs.renameSync(directory, `${directory}-renamed`);
  release?.();
  lockByProcessId(`${directory}-renamed/f`)?.();
});
