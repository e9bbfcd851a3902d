import { setTimeout } from 'node:timers/promises';
import { type BackupTarget, type Catalog, readCatalogs, zstd } from '@quorate/backup';
import {
  chosenNoteName,
  currentClusters,
  currentTimelines,
  isFormat1,
  newestKnown,
  pointId,
  requestBase,
  requestDefault,
  shortIdOf,
  timeText,
} from '@quorate/backup/catalog';
import type { CommandContext } from '../../command-spec.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { backupPlace, chosenCluster, explained, unconfirmedBase } from './backup-place.ts';

/** The writer reads its notes every 15 s. It counts as absent if it stores no part for this long, in milliseconds. */
const silentMsMax = 60_000;
const listEveryMs = 2000;

/** `backup base`: leaves a request in the target, and waits until the writer has stored a base backup after it. */
export function takeBaseBackup(context: CommandContext): Promise<void> {
  const { io } = context;
  return explained(async () => {
    const place = await backupPlace(context);
    const { target } = place;
    const catalogs = await readCatalogs(target, chosenCluster(context).clusterId);
    const shortId = context.flags.string('make-default');
    if (shortId !== '') return makeDefault(context, target, catalogs, shortId);
    const reading = { target, format: { ...place, compression: zstd } };
    const before = chosenTimeline(await currentClusters(catalogs, reading, place.preferredClusterId), target.url);
    const { timeline } = before;
    const request = await requestBase(target, timeline, Date.now());
    io.stderr.write('Waiting for the writer, which polls for requests every 15 seconds\n');
    for (let [parts, partMs] = [before.unfinished.length, performance.now()]; !io.interrupted.aborted;) {
      await setTimeout(listEveryMs);
      const now = (await readCatalogs(target, timeline.clusterId)).find((each) => each.timeline.id === timeline.id);
      const base = now?.copies.findLast(({ runMs }) => runMs >= newestKnown(before).runMs);
      const isNew = base !== undefined && !before.copies.some(({ parts: [first] }) => first === base.parts[0]);
      // One that was under way before the request leaves the request there.
      const isServed = !now?.notes.includes(request) || performance.now() - partMs > silentMsMax;
      if (isNew && isServed) {
        if (base.isUnconfirmed) io.stderr.write(`warning: this is ${unconfirmedBase}\n`);
        const point = pointId({ ...base.position, timeline: shortIdOf(timeline) });
        io.stdout.write(
          `Stored a base backup of revision ${base.revision}: recovery point ${point} of ${timeText(base.atMs)}\n`,
        );
        return;
      }
      // Parts that come and go are of attempts that fail.
      if ((now?.unfinished.length ?? 0) > parts) [parts, partMs] = [now?.unfinished.length ?? 0, performance.now()];
      if (performance.now() - partMs <= silentMsMax) continue;
      const hint = 'The log of the leader, or of backup run, says why. The request stays in the target.';
      throw new CtlError(exitCode.error, `no base backup has arrived in ${target.url}`, hint);
    }
    throw new CtlError(exitCode.error, 'interrupted');
  });
}

/** Asks the writer of a timeline for a new one without rivals, and waits for its first base backup. */
async function makeDefault(
  { io }: CommandContext,
  target: BackupTarget,
  before: readonly Catalog[],
  shortId: string,
): Promise<void> {
  const { timeline } = before.find((each) => shortIdOf(each.timeline) === shortId && !isFormat1(each.timeline)) ?? {};
  const hint = "The log of the cluster's leader names its timeline.";
  if (timeline === undefined)
    throw new CtlError(exitCode.badArguments, `${target.url} has no timeline ${shortId}`, hint);
  const request = await requestDefault(target, timeline, Date.now());
  io.stderr.write('Waiting for the writer, which polls for requests every 15 seconds\n');
  try {
    for (let [parts, partMs] = [0, performance.now()]; performance.now() - partMs <= silentMsMax;) {
      await setTimeout(listEveryMs);
      if (io.interrupted.aborted) throw new CtlError(exitCode.error, 'interrupted');
      const catalogs = await readCatalogs(target, timeline.clusterId);
      const newest = responseTo(timeline, before, catalogs);
      if (newest === undefined) continue;
      if (newest.copies.length > 0) {
        io.stdout.write(`Stored a base backup in the new timeline ${shortIdOf(newest.timeline)}\n`);
        if (newest === catalogs[0] && currentTimelines(catalogs).length === 1) return;
        const advice = `Stop it, and repeat this with --make-default ${shortIdOf(newest.timeline)}.`;
        throw new CtlError(exitCode.error, 'another cluster with this id still writes to the target', advice);
      }
      if (newest.unfinished.length > parts) [parts, partMs] = [newest.unfinished.length, performance.now()];
    }
    throw new CtlError(
      exitCode.error,
      `no running cluster writes timeline ${shortId}, so the default is unchanged`,
      hint,
    );
  } finally {
    // A cluster that comes back much later must not find it.
    await target.remove([request]);
  }
}

/** The new timeline that the writer of `asked` has begun for the request. A clone may begin one at the same time. */
export function responseTo(
  asked: Catalog['timeline'],
  before: readonly Catalog[],
  now: readonly Catalog[],
): Catalog | undefined {
  const { notes = [] } = now.find(({ timeline }) => timeline.id === asked.id) ?? {};
  const begun = now.filter(({ timeline }) => !before.some((each) => each.timeline.id === timeline.id));
  return begun.find(({ timeline }) => notes.includes(chosenNoteName(asked, timeline)));
}

function chosenTimeline(catalogs: readonly Catalog[], url: string): Catalog {
  const clusterIds = [...new Set(catalogs.map(({ timeline }) => timeline.clusterId))];
  if (clusterIds.length > 1) {
    throw new CtlError(
      exitCode.badArguments,
      `${url} has several clusters: choose one of ${clusterIds.join(', ')} with --cluster`,
    );
  }
  // Of two timelines with one cluster id, the one that was written last is still in use.
  const [catalog] = currentTimelines(catalogs).toSorted((a, b) => newestKnown(b).atMs - newestKnown(a).atMs);
  if (catalog === undefined)
    throw new CtlError(
      exitCode.error,
      `${url} has no backups: its disk is not mounted, or the leader has not stored its first one yet. The leader's log says which`,
    );
  return catalog;
}
