import { formatBytes, watchedBytesMax } from '@quorate/diagnosis';
import { services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import type { Cluster } from '../../connection/cluster.ts';
import { CtlError, exitCode, isUnimplemented } from '../../ctl-error.ts';
import type { IndexedFile } from './open-usage-file.ts';

/** Reading the cluster itself would hold up its writes. */
export class StallRefused extends CtlError {}

/**
 * Reads a large etcd in a temporary snapshot. Resolves with undefined if the caller may read the
 * cluster itself: it runs Quorate, it is small, or there is no snapshot and the user has given `--allow-stall`.
 *
 * @throws {StallRefused} otherwise, if there is no snapshot
 */
export async function inSnapshotIfLarge<Result extends object>(
  { flags, io }: CommandContext,
  cluster: Cluster,
  read: (file: IndexedFile) => Result,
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
  const { inSnapshot } = await import('./in-snapshot.ts');
  const copied = await inSnapshot(await cluster.client(), io.interrupted, read);
  if (typeof copied === 'object') return copied;
  if (flags.bool('allow-stall')) return undefined;
  const size = usedBytes === undefined ? 'does not tell its size' : `has ${formatBytes(usedBytes)}`;
  throw new StallRefused(
    exitCode.error,
    `this etcd ${size}, and its writes could wait for seconds while this command reads it. A snapshot would spare it, but ${copied}`,
    'Run it where a snapshot can be taken: as a user with the role root, with room in TMPDIR. To let the writes wait, add --allow-stall.',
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
