import { BackupError } from '@quorate/backup';
import { freeBytesNowIn } from '@quorate/node-ports/process';

/** What a restored copy must leave free for the member's own files, in bytes. */
const spareBytesMin = 512 * 1024 * 1024;

/**
 * Returns a check that a disk has room for a restored copy of a database beside the member's own files. It looks again
 * each time, so it also ends a restore that needs more than expected.
 */
export function spaceCheck(folder: string): () => void {
  return () => {
    if (freeBytesNowIn(folder) >= spareBytesMin) return;
    throw new BackupError('target', `the disk of ${folder} has too little space to restore a backup there`);
  };
}
