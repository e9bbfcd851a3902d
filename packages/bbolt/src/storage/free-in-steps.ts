import { type Clock, pause } from '@quorate/ports';
import type { PageStore } from './page-store.ts';

/**
 * A file is freed by this many bytes at a time, with a pause in milliseconds after each step. A file system that
 * discards free blocks holds up the whole disk meanwhile, for about half a second per gigabyte.
 */
const stepBytes = 32 * 1024 * 1024;
const pauseMs = 50;

interface FreeOptions {
  /** Another process may be copying the file. It then stays whole unless that is certainly not so. */
  readonly mayBeCopied?: boolean;
  /** Ends the steps early. */
  readonly isUrgent?: (() => boolean) | undefined;
}

/** Frees the space of a file that has no name any more. Closing it frees the rest. */
export async function freeInSteps({ file, commits }: PageStore, clock: Clock, options: FreeOptions): Promise<void> {
  const { mayBeCopied, isUrgent } = options;
  await commits.flushed();
  if (!file || !(await file.isUnlinked?.())) return;
  let bytes = (await file.size()) - stepBytes;
  // Asked once the file has no name, so that no new copy can begin at its path.
  if (bytes <= 0 || (mayBeCopied && !(await file.isOnlyOpenHere?.()))) return;
  for (; bytes > 0 && !isUrgent?.(); bytes -= stepBytes) {
    await file.truncate(bytes);
    await pause(clock, pauseMs);
  }
}
