import { formatBytes } from '@quorate/diagnosis/internal';
import { services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import type { Cluster } from '../../connection/cluster.ts';
import { isUnimplemented } from '../../ctl-error.ts';
import type { SnapshotFile, UsageCounters } from './usage-counters.ts';

/**
 * A larger etcd is read in a snapshot. Its writes wait while it loads all the rest of its history for each batch of a
 * watch, and while it lists or counts all keys. Small pages do not help: for each, it counts all the keys that follow.
 */
const watchedBytesMax = 64 * 1024 ** 2;

/**
 * Reads a large etcd in a temporary snapshot. Resolves with undefined if the caller may read the
 * cluster itself: it runs Quorate, or it is small. Without a snapshot, the caller may do so too, after a warning,
 * because earlier releases did and scripts rely on it.
 */
export async function inSnapshotIfLarge<Result extends object>(
  { io }: CommandContext,
  cluster: Cluster,
  loadCounters: (() => Promise<UsageCounters>) | undefined,
  read: (file: SnapshotFile) => Result,
): Promise<Result | undefined> {
  const { Status } = services['quoratepb.Build'];
  const failure = await cluster.read(Status, Status.request.create()).then(
    () => undefined,
    (error: Error) => error,
  );
  // A busy etcd must not pass for Quorate.
  if (failure && /deadline|timed out|Unavailable/i.test(failure.message)) throw failure;
  if (!isUnimplemented(failure)) return undefined;
  const usedBytes = await usedBytesOf(cluster);
  if (usedBytes !== undefined && usedBytes <= watchedBytesMax) return undefined;
  const copied = await (await loadCounters?.())?.inSnapshot?.(await cluster.client(), io.interrupted, read);
  if (typeof copied === 'object') return copied;
  const size = usedBytes === undefined ? 'does not tell its size' : `has ${formatBytes(usedBytes)}`;
  const reason = copied ?? 'this program cannot read one';
  io.stderr.write(
    `Warning: this etcd ${size}, and its writes may wait while this command reads it. A snapshot would spare it, but ${reason}.\n`,
  );
  return undefined;
}

/** Some versions of etcd show their status only to administrators, but their metrics to everybody. */
async function usedBytesOf(cluster: Cluster): Promise<number | undefined> {
  const { Status } = services['etcdserverpb.Maintenance'];
  const status = await cluster.read(Status, Status.request.create()).catch(() => undefined);
  if (status !== undefined) return status.dbSizeInUse;
  const metrics = await cluster.page('/metrics').catch(() => '');
  const [, bytes] = /^etcd_mvcc_db_total_size_in_use_in_bytes (\S+)$/m.exec(metrics) ?? [];
  return bytes === undefined ? undefined : Number(bytes);
}
