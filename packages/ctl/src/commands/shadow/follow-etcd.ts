import { rm, truncate } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { NodeDisk } from '@quorate/node-ports';
import { DiskError, exponentialBackoffMs } from '@quorate/ports';
import { verifyDatabaseSnapshot } from '@quorate/snapshot';
import { saveDatabaseSnapshot } from '@quorate/snapshot/files';
import { DifferenceError } from './differences.ts';
import { readEtcd } from './etcd-files.ts';
import { Follower } from './follower.ts';
import { Replay } from './replay.ts';
import { differenceText, listedMax } from './report.ts';
import type { Run } from './run.ts';
import { whyStale } from './stale-files.ts';

/** The first pause before another snapshot, in milliseconds. It doubles up to the interval of comparisons, or a day. */
const retryMs = 500;
const retryMsMax = 86_400_000;

/**
 * Follows etcd until the run stops or a difference is found. Begins again from a snapshot if it has lost the thread, or
 * if an unsafe write may explain the difference. Resolves with why the last comparison is missing, if it is.
 */
export async function followEtcd(run: Run): Promise<string | undefined> {
  const { report, progress, stopping, ended, scratch, say } = run;
  const leaveOut = (toIndex: number, reason: string) => {
    if (report.index > 0 && toIndex > report.index) {
      report.uncoveredEntries += toIndex - report.index;
      if (report.gaps.length < listedMax) report.gaps.push({ fromIndex: report.index + 1, toIndex, reason });
      say(`Entries ${report.index + 1} to ${toIndex} are not covered: ${reason}`);
    }
    report.index = toIndex;
  };
  const requireLiveFiles = async () => {
    const staleness = await whyStale(run);
    if (staleness) throw new Error(staleness);
  };
  let [reason, snapshots, hasBegun, lastMessage] = ['the shadow was restarted', 0, false, ''];
  while (!stopping.aborted && !ended.aborted) {
    const [startMs, unsafeBefore, reachedIndex] = [performance.now(), report.unsafeWriteCount, progress.index];
    let replay: Replay | undefined;
    let pauseMs = retryMs;
    try {
      const { dbSize } = await run.checkMember();
      await requireLiveFiles();
      pauseMs = exponentialBackoffMs(++snapshots, retryMs, run.intervalMs);
      replay = await openSnapshot(run, dbSize);
      hasBegun = true;
      const lastIndex = Math.max(report.index, reachedIndex);
      if (progress.index < lastIndex) {
        leaveOut(lastIndex, reason);
        [report.index, reason] = [1, "etcd's log has begun again, as after a restore"];
      }
      leaveOut(progress.index, reason);
      scratch.save(report);
      [progress.doing, progress.etcdIndex] = ['Following', progress.index];
      lastMessage = '';
      say(`Following the log after entry ${progress.index}`);
      reason = 'the shadow ended before it had compared them';
      // This resolves after the last comparison. What etcd has written since came after the end.
      await new Follower(run, replay).follow();
      await requireLiveFiles();
      return undefined;
    } catch (error) {
      const { message } = error as Error;
      if (error instanceof DifferenceError) {
        const listed = report.differences.length;
        if (report.differenceCount++ < listedMax) report.differences.push(error.difference);
        scratch.save(report);
        say(differenceText(error.difference));
        const staleness = await whyStale(run).catch(() => undefined);
        if (staleness) {
          report.differenceCount--;
          report.differences.length = listed;
          run.giveUp(staleness);
          break;
        }
        reason = 'a difference was found';
        if (report.unsafeWriteCount === unsafeBefore) break;
      } else if (ended.aborted || (stopping.aborted && !replay)) break;
      else if (!hasBegun) run.giveUp(message);
      else if (replay || message !== lastMessage) say(`${replay ? 'Lost the thread' : 'Waiting for etcd'}: ${message}`);
      if (replay && !(error instanceof DifferenceError)) reason = message;
      lastMessage = message;
    } finally {
      scratch.save(report);
      await replay?.close().catch(() => {});
    }
    if (performance.now() - startMs > run.intervalMs) [snapshots, pauseMs] = [0, retryMs];
    progress.doing = 'Waiting to begin again';
    const reading = await readEtcd({ databasePath: run.databasePath }, () => {}).catch(() => undefined);
    progress.etcdIndex = reading?.position.index ?? progress.etcdIndex;
    await wait(Math.min(pauseMs, retryMsMax), undefined, { signal: AbortSignal.any([stopping, ended]) }).catch(
      () => {},
    );
  }
  if (hasBegun) leaveOut(Math.max(report.index, progress.etcdIndex), reason);
  // Earlier comparisons say nothing about a time in which it was blind.
  if (report.differenceCount > 0) return undefined;
  return `it ended without a last comparison${lastMessage && `: ${lastMessage}`}`;
}

async function openSnapshot(run: Run, sizeBytes: number): Promise<Replay> {
  const { client, endpoint, scratch, progress } = run;
  const [disk, path] = [new NodeDisk(), scratch.databasePath];
  const signal = AbortSignal.any([run.stopping, run.ended]);
  await rm(path, { force: true });
  const refusal = scratch.refusalOf(sizeBytes, sizeBytes);
  if (refusal) run.giveUp(refusal);
  signal.throwIfAborted();
  progress.doing = 'Taking a snapshot';
  async function* blobs(): AsyncGenerator<Uint8Array> {
    for await (const { bytes } of client.maintenance.snapshot({ endpoint, signal, allowStale: true })) yield bytes;
  }
  await saveDatabaseSnapshot(disk, path, blobs());
  await truncate(path, (await verifyDatabaseSnapshot(disk, path)).databaseBytes);
  return Replay.open(run).catch((error: Error) => {
    if (error instanceof DiskError || error.cause instanceof DiskError || signal.aborted) throw error;
    throw new DifferenceError({ what: `Quorate cannot open etcd's snapshot: ${error.message}`, revision: 0 });
  });
}
