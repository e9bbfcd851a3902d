import { lchown, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { NodeDisk } from '@quorate/node-ports';

/** Gives what root adds to a folder of backups to that folder's owner. The members could not read it otherwise. */
export class OwnerKeepingDisk extends NodeDisk {
  override async makeDirectory(path: string): Promise<void> {
    await super.makeDirectory(path);
    await inheritOwner(path);
  }

  /** Each object is written under a temporary name first. */
  override async rename(from: string, to: string): Promise<void> {
    await inheritOwner(from);
    await super.rename(from, to);
  }
}

async function inheritOwner(path: string): Promise<void> {
  if (process.geteuid?.() !== 0) return;
  const { uid, gid } = await stat(dirname(path));
  // A file system that maps all users to one, or has no owners, may refuse.
  if (uid !== 0) await lchown(path, uid, gid).catch(() => {});
}
