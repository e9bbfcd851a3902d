import { setTimeout } from 'node:timers/promises';
import {
  type Catalog,
  comparedKeys,
  keysOf,
  type OpenMoment,
  reachableSpans,
  readCatalogs,
  storeCheck,
  timeText,
} from '@quorate/backup';
import { CompactedError, type EtcdClient } from '@quorate/client';
import { type CommandContext, CtlError, exitCode, longCall, visibleKey } from '@quorate/ctl/extend';
import { hex16, KeyValue } from '@quorate/protocol';
import { type BackupPlace, backupPlace, chosenCluster, explained, storedWithinMs, withMoment } from './backup-place.ts';
import { keysBelow, withClient } from './cluster-keys.ts';

/** `backup verify`: restores the newest state and compares its hash with the running cluster's. */
export function verifyBackup(context: CommandContext): Promise<void> {
  return explained(async () => {
    const place = await backupPlace(context);
    await withClient(context, async (client) => {
      const { header } = await client.maintenance.status();
      const clusterId = hex16(header?.clusterId ?? 0n);
      const { clusterId: chosen = clusterId } = chosenCluster(context);
      if (chosen !== clusterId) {
        const other = `the endpoints are those of cluster ${clusterId}, not of ${chosen}`;
        throw new CtlError(exitCode.badArguments, other, 'A backup is compared with its own cluster: use --endpoints.');
      }
      const stored = await onceStored(context, place, clusterId, header?.revision ?? 0);
      await withMoment(context, place, { clusterId }, async (opened) => {
        const { revision } = opened;
        const difference = await differenceOf(opened, client, context);
        if (difference !== undefined) {
          const differs = `the backup differs from the cluster at revision ${revision}`;
          throw new CtlError(exitCode.error, `${differs}: ${difference}`);
        }
        // Whoever verifies may have no right to write there.
        if (stored) await storeCheck(place.target, stored, revision, Date.now()).catch(() => {});
        context.io.stdout.write(`The backup equals the cluster at revision ${revision}\n`);
      });
    });
  });
}

/** Says how a restored moment differs from the cluster; undefined if it does not. */
async function differenceOf(
  opened: OpenMoment,
  { kv, maintenance }: EtcdClient,
  context: CommandContext,
): Promise<string | undefined> {
  const { store, revision } = opened;
  const live = await maintenance.hashKv(revision, longCall(context));
  // The cluster may have compacted its history since. Hashes are equal only after the same compaction.
  if (live.compactRevision > store.compactRevision) await store.compact(live.compactRevision).done;
  const { hash } = await store.hashKv(revision);
  if (hash === live.hash) return undefined;
  const hasHistory = await kv.get('\0', { revision: revision - 1 }).then(
    () => true,
    (error) => (error instanceof CompactedError ? false : Promise.reject(error)),
  );
  if (hasHistory) return `hash ${hash} instead of ${live.hash}`;
  // For the revision of a compaction, members answer with a hash of what they had before it, which no backup needs to
  // have. The keys are all that is left.
  const all = keysBelow('');
  for await (const { key, before, after } of comparedKeys(keysOf(opened, all), kv.scan(all, { revision }))) {
    const isSame = before && after && Buffer.compare(KeyValue.encode(before), KeyValue.encode(after)) === 0;
    if (!isSame) return `the key ${visibleKey(key)} is not the same`;
  }
  return undefined;
}

/** Waits until the backups have a revision that the cluster has just reached, and returns their history. */
async function onceStored(
  { io, flags }: CommandContext,
  { target }: BackupPlace,
  clusterId: string,
  revision: number,
): Promise<Catalog | undefined> {
  for (const endMs = Date.now() + storedWithinMs; ; ) {
    const [newest] = await readCatalogs(target, clusterId);
    const last = newest && reachableSpans(newest).at(-1);
    if (last !== undefined && last.toRevision >= revision) return newest;
    // The restore says that there are none. A member that has just started soon makes the first ones.
    if (newest === undefined && flags.string('from') !== '') return undefined;
    if (Date.now() > endMs) {
      if (last === undefined) return newest;
      const behind = `the cluster is at revision ${revision}, and nothing has been stored since ${timeText(last.toMs)}`;
      throw new CtlError(
        exitCode.error,
        `the backup is behind: ${behind}`,
        "The leader's log says why, for instance that its place or key is another one.",
      );
    }
    if (io.interrupted.aborted) throw new CtlError(exitCode.error, 'interrupted');
    await setTimeout(1000);
  }
}
