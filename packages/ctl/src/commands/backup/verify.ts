import { setTimeout } from 'node:timers/promises';
import { type Catalog, type OpenPoint, readCatalogs, zstd } from '@quorate/backup';
import {
  currentTimelines,
  isBefore,
  lastPointOf,
  reportDamage,
  requestBase,
  storeCheck,
  storedWithinMs,
  timeText,
  unreachable,
  verifyOneBranch,
  type Window,
  windowsOf,
} from '@quorate/backup/catalog';
import { CompactedError, type EtcdClient } from '@quorate/client';
import type { Connection } from '@quorate/client/raw';
import { KeyValue, services } from '@quorate/protocol';
import { differingKey, guidedSections, hex16, type ReadRange } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { longCall } from '../../connection/long-call.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { visibleKey } from '../../text/visible-key.ts';
import { type BackupPlace, backupPlace, chosenCluster, explained, withPoint } from './backup-place.ts';
import { withClient } from './cluster-keys.ts';
import { pacedReader } from './paced-reader.ts';
import { stateDifferences, stateOfBackup, stateOfCluster } from './state-differences.ts';
import { authRevisionOf } from './watch-source.ts';

/** Time for an endpoint to say whether it runs Quorate, in milliseconds. */
const buildMsMax = 10_000;

interface Verification {
  readonly context: CommandContext;
  readonly place: BackupPlace;
  readonly client: EtcdClient;
  readonly clusterId: string;
  readonly quorateEndpoint: string | undefined;
}

/** The end of a timeline. */
interface Stored {
  readonly catalog: Catalog;
  readonly window: Window;
}

/**
 * `backup verify`: restores the newest state and compares its keys, users, roles and leases with the running cluster.
 */
export function verifyBackup(context: CommandContext): Promise<void> {
  return explained(async () => {
    const place = await backupPlace(context);
    await withClient(context, async (client, connection) => {
      const { header } = await client.maintenance.status();
      const clusterId = hex16(header?.clusterId ?? 0n);
      const { clusterId: chosen = clusterId } = chosenCluster(context);
      if (chosen !== clusterId) {
        const other = `the endpoints are those of cluster ${clusterId}, not of ${chosen}`;
        throw new CtlError(exitCode.badArguments, other, 'A backup is compared with its own cluster: use --endpoints.');
      }
      const quorateEndpoint = await findQuorate(client, connection);
      const revision = await verify({ context, place, client, clusterId, quorateEndpoint });
      if (quorateEndpoint === undefined)
        context.io.stderr.write('Earlier versions of the keys are not compared, because a hash would stall etcd\n');
      context.io.stdout.write(`The backup equals the cluster at revision ${revision}\n`);
    });
  });
}

/**
 * The cluster cannot show its users and leases of the past, and they may come and go while the backup is read. So one
 * of them differs only if it does so in two recovery points in a row.
 */
async function verify(verification: Verification): Promise<number> {
  const { context, place, client } = verification;
  for (let earlier: { stored: Stored; differences: readonly string[] } | undefined; ;) {
    const before = await stateOfCluster(client);
    const { stored, state, difference } = await firstEqual(
      verification,
      await onceStored(verification, earlier?.stored),
    );
    const { catalog, window } = stored;
    const differences = stateDifferences(state, before, await stateOfCluster(client));
    const lasting = difference ?? differences.find((each) => earlier?.differences.includes(each));
    // Whoever verifies may have no right to write to the target.
    if (lasting !== undefined) {
      await requestBase(place.target, catalog.timeline, Date.now()).catch(() => {});
      throw new CtlError(
        exitCode.error,
        `the backup differs from the cluster at revision ${window.to.revision}: ${lasting}`,
      );
    }
    if (earlier !== undefined || differences.length === 0) {
      await verifyOneBranch(catalog, { target: place.target, format: { ...place, compression: zstd } }, Date.now());
      await storeCheck(place.target, catalog, window.to.revision, Date.now()).catch(({ message }: Error) =>
        context.io.stderr.write(`The members do not learn of this check, because it cannot be recorded: ${message}\n`),
      );
      return window.to.revision;
    }
    context.io.stderr.write(`Waiting for the next recovery point, because ${differences[0]}\n`);
    earlier = { stored, differences };
  }
}

/** Compares the keys. Another cluster with the same id may write a timeline too, so each that may be ours is tried. */
async function firstEqual(verification: Verification, [first, ...others]: readonly [Stored, ...Stored[]]) {
  let result = await compareKeys(verification, first);
  for (const stored of others) if (result.difference !== undefined) result = await compareKeys(verification, stored);
  return result;
}

async function compareKeys(verification: Verification, stored: Stored) {
  const { context, place } = verification;
  const { catalog, window } = stored;
  const damaged = new Map<string, Error>();
  const onDamage = (error: Error, name: string) => damaged.set(name, error);
  try {
    const point = { point: lastPointOf(catalog, window), allowsSuspect: true, dropsHistory: false, onDamage };
    return await withPoint(context, place, point, async (opened) => {
      for (const { message } of damaged.values()) {
        throw new CtlError(
          exitCode.error,
          message,
          'An older base backup still restores the newest state. The writer takes a new one.',
        );
      }
      return { stored, state: stateOfBackup(opened), difference: await differenceOf(opened, verification) };
    });
  } finally {
    await reportDamage(place.target, catalog.timeline, [...damaged.keys()]).catch(() => {});
  }
}

/** Says how a restored state differs from the cluster; undefined if it does not. */
async function differenceOf(opened: OpenPoint, verification: Verification): Promise<string | undefined> {
  const { client, context, quorateEndpoint: endpoint } = verification;
  const { store, revision } = opened;
  if (endpoint !== undefined) {
    const live = await client.maintenance.hashKv(revision, { ...longCall(context), endpoint });
    // The cluster may have compacted its history since. Hashes are equal only after the same compaction.
    if (live.compactRevision > store.compactRevision) await store.compact(live.compactRevision).done;
    const { hash } = await store.hashKv(revision);
    if (hash === live.hash) return undefined;
    const hasHistory = await client.kv.get('\0', { revision: revision - 1 }).then(
      () => true,
      (error) => (error instanceof CompactedError ? false : Promise.reject(error)),
    );
    if (hasHistory) return `hash ${hash} instead of ${live.hash}`;
    // For the revision of a compaction, members answer with a hash of what they had before it, which no backup needs
    // to have. The keys are all that is left.
  }
  const restored: ReadRange = async (request) => {
    const { kvs, more } = await store.rangeSliced(request);
    return { kvs: kvs.map((kv) => KeyValue.decode(kv)), more };
  };
  const live = pacedReader(client, longCall(context));
  for await (const section of guidedSections(restored, revision)) {
    const key = await differingKey(live, section, revision);
    if (key !== undefined) return `the key ${visibleKey(key)} is not the same`;
  }
  return undefined;
}

/** An endpoint that runs Quorate. Only such a one is asked for a hash, because etcd serves nobody meanwhile. */
function findQuorate({ endpoints }: EtcdClient, { transport }: Connection): Promise<string | undefined> {
  const { Status } = services['quoratepb.Build'];
  const ask = async (endpoint: string) => {
    await transport.unary(Status, Status.request.create(), 'read', { endpoint, timeoutMs: buildMsMax });
    return endpoint;
  };
  return Promise.any(endpoints.map(ask)).catch(() => undefined);
}

/** Waits until the position that the cluster has now can be restored, and returns the timelines that reach it. */
async function onceStored(
  { context: { io, flags }, place: { target }, client, clusterId }: Verification,
  earlier: Stored | undefined,
): Promise<readonly [Stored, ...Stored[]]> {
  const authRevision = await authRevisionOf(client);
  const { header, raftAppliedIndex } = await client.maintenance.status();
  const revision = header?.revision ?? 0;
  const isStored = ({ catalog, window }: Stored): boolean => {
    if (catalog.timeline.id === earlier?.catalog.timeline.id && window.runMs <= earlier.window.runMs) return false;
    // The steps of a cluster that is watched from outside are not those of its log, and its users are in base backups.
    const isPolled = window.changes.every(({ kind }) => kind === 'polled');
    const hasUsers = [0, authRevision].includes(window.copies.at(-1)?.authRevision ?? 0);
    return hasUsers && !isBefore(window.to, { revision, step: isPolled ? 0 : raftAppliedIndex });
  };
  for (const endMs = performance.now() + storedWithinMs; !io.interrupted.aborted; await setTimeout(1000)) {
    const catalogs = await readCatalogs(target, clusterId);
    const ends = currentTimelines(catalogs).flatMap((catalog) =>
      windowsOf(catalog)
        .slice(-1)
        .map((window) => ({ catalog, window })),
    );
    const newest = (await client.kv.range('\0', { countOnly: true })).revision;
    // A timeline that is ahead of the cluster is that of another one, or of this one before it was restored.
    const [first, ...others] = ends.filter((end) => isStored(end) && end.window.to.revision <= newest);
    if (first !== undefined) return [first, ...others];
    // A member that has just started soon makes the first backups.
    if (performance.now() < endMs && (catalogs.length > 0 || flags.string('from') === '')) continue;
    const last = ends[0]?.window;
    if (last === undefined) throw unreachable('the newest state', catalogs);
    const stored = `the newest recovery point is revision ${last.to.revision} of ${timeText(last.atMs)}`;
    throw new CtlError(
      exitCode.error,
      `the backup is behind: the cluster is at revision ${revision}, and ${stored}`,
      "The leader's log says why, for example that it uses a different target or key.",
    );
  }
  throw new CtlError(exitCode.error, 'interrupted');
}
