import { formatBytes } from '@quorate/diagnosis/internal';
import { services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import type { Cluster } from '../../connection/cluster.ts';
import { CtlError, exitCode, isUnimplemented } from '../../ctl-error.ts';
import type { SnapshotFile, UsageCounters } from './usage-counters.ts';

/**
 * A larger etcd is read in a snapshot. Its writes wait while it loads all the rest of its history for each batch of a
 * watch, and while it lists or counts all keys. Small pages do not help: for each, it counts all the keys that follow.
 */
const watchedBytesMax = 64 * 1024 ** 2;

/**
 * Reads a large etcd in a temporary snapshot. Resolves with undefined if the caller may read the
 * cluster itself: it runs Quorate, or it is small, or there is no snapshot and the user has passed `--force`.
 *
 * @throws {CtlError} if there is no harmless way
 */
export async function inSnapshotIfLarge<Result extends object>(
  { flags, io }: CommandContext,
  cluster: Cluster,
  loadCounters: (() => Promise<UsageCounters>) | undefined,
  read: (file: SnapshotFile) => Result,
): Promise<Result | undefined> {
  const { Status } = services['quoratepb.Build'];
  if (!(await cluster.read(Status, Status.request.create()).then(() => false, isUnimplemented))) return undefined;
  const usedBytes = await usedBytesOf(cluster);
  if (usedBytes !== undefined && usedBytes <= watchedBytesMax) return undefined;
  const copied = await (await loadCounters?.())?.inSnapshot?.(await cluster.client(), io.interrupted, read);
  if (typeof copied === 'object') return copied;
  if (flags.bool('force')) return undefined;
  const size = usedBytes === undefined ? 'does not tell its size' : `has ${formatBytes(usedBytes)}`;
  throw new CtlError(
    exitCode.error,
    `this etcd ${size}, and its writes would wait while this command reads it. A snapshot would spare it, but ${copied ?? 'this program cannot read one'}`,
    'If its clients can bear pauses of seconds, in which leases may expire, add --force.',
  );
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
