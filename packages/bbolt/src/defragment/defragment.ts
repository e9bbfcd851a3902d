import { type Disk, DiskError, type Failpoints, knob } from '@quorate/ports';
import { limits, type Pace, Turns } from '@quorate/scheduler';
import type { DefragmentOptions, DefragmentResult } from '../api/options.ts';
import { DatabaseError } from '../database-error.ts';
import { directoryOf } from '../storage/create-file.ts';
import type { PageStore } from '../storage/page-store.ts';
import type { Reader } from '../transaction/reader.ts';
import { CatchUp } from './catch-up.ts';
import { Target } from './target.ts';

/**
 * A commit of up to this many pages is copied in the same turn, followed by the switch. A larger one would block the
 * event loop for too long, so it is copied in slices, and the switch waits for another commit.
 */
const defragmentPages = knob('defragmentPages', 256, 1);
/**
 * How many times it tries to catch up. If writes are too fast for that, the rest is copied in a single turn at the end
 * of a commit, however long that blocks the event loop. This guarantees that the defragmentation ends.
 */
const defragmentRounds = knob('defragmentRounds', 20, 1);

/** The part of the database that a defragmentation uses. */
export interface DefragmentHost {
  readonly disk: Disk | undefined;
  readonly failpoints: Failpoints | undefined;
  readonly path: string | undefined;
  readonly store: PageStore;
  /** Throws if the database is closed or has failed. */
  requireUsable(): void;
  beginReader(): Reader;
  /** Whether a write transaction with changes is open. */
  readonly isWriting: boolean;
  /** Calls `callback` once, in the turn in which the open write transaction ends, with the number of pages it wrote. */
  onWriterEnd(callback: (pagesWritten: number) => void): void;
  /** Switches to `store` for all new transactions, and for an open write transaction without changes. */
  switchTo(store: PageStore): void;
  /** Commits over all free pages. No write transaction with changes may be open. */
  wipeFreePages(): void;
}

/**
 * Rewrites a database without its free pages. It copies the latest commit in slices, then the changes committed in the
 * meantime, and repeats this until the copy is up to date at the end of a commit. At that point the database switches
 * to the copy. Commits to it are acknowledged only once it has durably replaced the old file, so a crash leaves a
 * complete file either way. If the copy is larger, as it can be by a few pages where nothing was free, it is discarded.
 */
export async function defragment(host: DefragmentHost, options: DefragmentOptions): Promise<DefragmentResult> {
  const { store, disk, path, failpoints } = host;
  const { clock, turns = new Turns(clock), sliceMsMax = 2 * limits.upkeepTurn.max } = options;
  const sizeBytesBefore = store.latest.highWater * store.pageSize;
  await failpoints?.hit('defragOpenFileError');
  const target =
    disk === undefined || path === undefined
      ? Target.inMemory(store.pageSize)
      : await Target.inFile(disk, options.tempPath, store.pageSize).catch((error) => {
          throw error instanceof DiskError ? copyFailed(host, error) : error;
        });
  const usedBytes = (store.latest.highWater - store.free.freeCount) * store.pageSize;
  const catchUp = new CatchUp(target, {
    onStep: () => host.requireUsable(),
    onProgress: (bytes) => options.onProgress?.(Math.min(bytes, usedBytes), usedBytes),
  });
  try {
    await failpoints?.hit('defragBeforeCopy');
    await failpoints?.hit('defragdbFail');
    await follow(host, catchUp, turns.pace({ msMax: sliceMsMax / 2 }));
  } catch (error) {
    catchUp.close();
    await target.discard(disk, options.tempPath).catch(() => undefined);
    const { failure } = target.store.commits;
    throw failure !== undefined && error === failure ? copyFailed(host, failure.cause) : error;
  }
  const { latest } = host.store;
  if (host.store === store) {
    await target.discard(disk, options.tempPath).catch(() => undefined);
    await store.flushed();
  } else {
    await replaceFile(host, target, options.tempPath);
  }
  return { sizeBytesBefore, sizeBytesAfter: latest.highWater * latest.pageSize };
}

/** The copy's own error would say that commits cannot be trusted, which is not true of the database. */
function copyFailed({ path, store }: DefragmentHost, cause: unknown): DatabaseError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  const neededMebibytes = Math.ceil(((store.latest.highWater - store.free.freeCount) * store.pageSize) / 1024 ** 2);
  const isFull = cause instanceof DiskError && cause.code === 'no-space';
  const advice = isFull ? `Free about ${neededMebibytes} MiB on its disk for the copy` : 'Check the disk';
  return new DatabaseError(
    'defragment-failed',
    `cannot defragment ${path}: ${reason}; the database is unchanged and still in use. ${advice}, and try again`,
    { cause },
  );
}

/** Catches up with the database, and switches unless the copy is larger. Returns in the same turn as the switch. */
async function follow(host: DefragmentHost, catchUp: CatchUp, pace: Pace): Promise<void> {
  for (let round = 0; ; round++) {
    host.requireUsable();
    const isLast = round >= defragmentRounds.max;
    if (catchUp.transactionId !== host.store.latest.transactionId && !isLast) {
      await catchUp.follow(host.beginReader(), pace);
      // After the switch, a full disk would fail the database instead of the copy.
      await catchUp.target.flushed();
      // Some file systems report a lack of space only now. Later rounds add little.
      if (round === 0) await catchUp.target.sync();
    } else if (!host.isWriting) {
      catchUpAndSwitch(host, catchUp);
      return;
    } else if (await switchAtNextCommit(host, catchUp, isLast ? Number.POSITIVE_INFINITY : defragmentPages.max)) {
      return;
    }
  }
}

/** Resolves to true if it has caught up, or to false if the commit was too large to copy in one turn. */
function switchAtNextCommit(host: DefragmentHost, catchUp: CatchUp, pagesMax: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    host.onWriterEnd((pagesWritten) => {
      if (pagesWritten > pagesMax) {
        resolve(false);
        return;
      }
      try {
        host.requireUsable();
        catchUpAndSwitch(host, catchUp);
        resolve(true);
      } catch (error) {
        reject(error);
      }
    });
  });
}

function catchUpAndSwitch(host: DefragmentHost, catchUp: CatchUp): void {
  const { target } = catchUp;
  if (catchUp.transactionId !== host.store.latest.transactionId) {
    catchUp.followNow(host.beginReader());
  }
  if (target.store.commits.failure !== undefined) {
    throw target.store.commits.failure;
  }
  catchUp.close();
  if (target.store.latest.highWater > host.store.latest.highWater) {
    // Either way, what was deleted must leave the disk. Pages that a reader still sees cannot be overwritten.
    host.store.reclaim();
    if (host.store.free.pendingCount === 0) {
      host.wipeFreePages();
      return;
    }
  }
  // From here on the target syncs. The sync of this commit covers everything before it.
  target.store.closeGate();
  target.renumber(host.store.latest.transactionId);
  host.switchTo(target.store);
}

/** Replaces the old file with the new one. Commits are acknowledged only after that. */
async function replaceFile(host: DefragmentHost, { store }: Target, tempPath: string): Promise<void> {
  try {
    const { disk, path, failpoints } = host;
    await store.commits.flushed();
    await failpoints?.hit('defragBeforeRename');
    if (disk !== undefined && path !== undefined) {
      await disk.rename(tempPath, path);
      if (store.file) store.file.path = path;
      await disk.syncDirectory(directoryOf(path));
    }
    store.openGate();
  } catch (error) {
    store.openGate(error);
    throw store.commits.failure;
  }
}
