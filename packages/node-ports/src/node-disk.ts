import fs from 'node:fs';
import { dirname } from 'node:path';
import type { Disk, DiskFile, OpenMode } from '@quorate/ports';
import { toDiskError } from './disk-error.ts';
import { DiskWrites } from './disk-writes.ts';
import { poolCalls } from './file-calls.ts';
import { namesInPages } from './names-in-pages.ts';

/** Only the owner may enter a member's directories, because keys and values may be secret. */
const directoryMode = 0o700;

const inPool = new DiskWrites(poolCalls);

/** The machine's file system. Calls run in Node's thread pool, so they do not block the event loop. */
export class NodeDisk implements Disk {
  open(path: string, mode: OpenMode): Promise<DiskFile> {
    return inPool.open(path, mode);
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

  birthOf(path: string): Promise<bigint | undefined> {
    return inPool.birthOf(path);
  }

  async wasRetouched(path: string): Promise<boolean> {
    const { mtimeNs, ctimeNs } = await attempt('look at', path, fs.promises.stat(path, { bigint: true }));
    return mtimeNs !== ctimeNs;
  }

  async makeDirectory(path: string): Promise<void> {
    await attempt('create directory', path, makeDirectories(path));
  }

  rename(from: string, to: string): Promise<void> {
    return inPool.rename(from, to);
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

  syncDirectory(path: string): Promise<void> {
    return inPool.syncDirectory(path);
  }

  async copyAccess(path: string, { ownerOf, modeOf }: Parameters<NonNullable<Disk['copyAccess']>>[1]): Promise<void> {
    const stat = (of: string) => attempt('look at', of, fs.promises.stat(of));
    const [own, { uid, gid }] = [await stat(path), await stat(ownerOf)];
    const mode = modeOf === undefined ? own.mode : (await stat(modeOf)).mode;
    // The old files may have been made read-only, and a member must write to the new ones.
    const wanted = (mode & 0o7777) | (own.mode & 0o700);
    // A file system that maps all users to one, or has no owners, may refuse both.
    if (wanted !== (own.mode & 0o7777)) await fs.promises.chmod(path, wanted).catch(() => {});
    if (uid !== own.uid || gid !== own.gid) await fs.promises.lchown(path, uid, gid).catch(() => {});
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
