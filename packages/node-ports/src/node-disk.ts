import fs from 'node:fs';
import { dirname } from 'node:path';
import type { Disk, DiskFile, OpenMode } from '@quorate/ports';
import { toDiskError } from './disk-error.ts';
import { namesInPages } from './names-in-pages.ts';
import { NodeFile } from './node-file.ts';

/** Only the owner may read and write a member's files, because keys and values may be secret. */
const fileMode = 0o600;
const directoryMode = 0o700;

const { O_CREAT, O_EXCL, O_RDONLY, O_RDWR } = fs.constants;
const openFlags: Readonly<Record<OpenMode, number>> = {
  read: O_RDONLY,
  'read-write': O_RDWR,
  create: O_RDWR | O_CREAT,
  'create-new': O_RDWR | O_CREAT | O_EXCL,
};

/** The machine's file system. Calls run in Node's thread pool, so they do not block the event loop. */
export class NodeDisk implements Disk {
  async open(path: string, mode: OpenMode): Promise<DiskFile> {
    const descriptor = await new Promise<number>((resolve, reject) => {
      fs.open(path, openFlags[mode], fileMode, (error, opened) =>
        error ? reject(toDiskError(error, 'open', path)) : resolve(opened),
      );
    });
    return new NodeFile(path, descriptor);
  }

  async list(path: string): Promise<string[]> {
    const names = await attempt('list', path, fs.promises.readdir(path));
    return names.sort();
  }

  async *listInPages(path: string): AsyncGenerator<string[]> {
    try {
      yield* namesInPages(path);
    } catch (error) {
      throw toDiskError(error, 'list', path);
    }
  }

  async kind(path: string): Promise<'file' | 'directory' | undefined> {
    try {
      const stats = await fs.promises.stat(path);
      return stats.isDirectory() ? 'directory' : 'file';
    } catch (cause) {
      const error = toDiskError(cause, 'look at', path);
      if (error.code === 'not-found') return undefined;
      throw error;
    }
  }

  async birthOf(path: string): Promise<bigint | undefined> {
    const look = (at: string) => attempt('look at', at, fs.promises.stat(at, { bigint: true }));
    const { birthtimeNs, ctimeNs } = await look(path);
    // Where the system call for it is missing or forbidden, Node gives every file the time of its last change instead.
    const isReal = birthtimeNs !== ctimeNs || (await look('/').then((root) => root.birthtimeNs !== root.ctimeNs));
    return isReal && birthtimeNs > 0n ? birthtimeNs : undefined;
  }

  async wasRetouched(path: string): Promise<boolean> {
    const { mtimeNs, ctimeNs } = await attempt('look at', path, fs.promises.stat(path, { bigint: true }));
    return mtimeNs !== ctimeNs;
  }

  async makeDirectory(path: string): Promise<void> {
    await attempt('create directory', path, makeDirectories(path));
  }

  async rename(from: string, to: string): Promise<void> {
    await attempt(`rename to ${to}`, from, fs.promises.rename(from, to));
  }

  async remove(path: string): Promise<void> {
    await attempt('remove', path, fs.promises.unlink(path));
  }

  async removeTree(path: string): Promise<void> {
    await attempt('remove', path, fs.promises.rm(path, { recursive: true, force: true }));
  }

  async removeIfEmpty(path: string): Promise<void> {
    await attempt('remove', path, fs.promises.rmdir(path)).catch((error) => {
      if (error.code !== 'exists' && error.code !== 'not-found') throw error;
    });
  }

  async syncDirectory(path: string): Promise<void> {
    const handle = await attempt('open', path, fs.promises.open(path, O_RDONLY));
    try {
      await attempt('sync', path, handle.sync());
    } finally {
      await handle.close();
    }
  }
}

async function attempt<T>(operation: string, path: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (cause) {
    throw toDiskError(cause, operation, path);
  }
}

/**
 * Creates a directory and its parents. Node's own recursive `mkdir` never returns if a parent exists but nothing can be
 * created in it, such as below /proc.
 */
async function makeDirectories(path: string, hasParent = false): Promise<void> {
  try {
    await fs.promises.mkdir(path, { mode: directoryMode });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST' && (await fs.promises.stat(path)).isDirectory()) return;
    if (code !== 'ENOENT' || hasParent || dirname(path) === path) throw error;
    await makeDirectories(dirname(path));
    await makeDirectories(path, true);
  }
}
