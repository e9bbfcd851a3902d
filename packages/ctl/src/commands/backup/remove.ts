import { type Catalog, readCatalogs } from '@quorate/backup';
import { newestKnown, removeTimeline, shortIdOf, sizeOf, storedWithinMs, timeText } from '@quorate/backup/catalog';
import type { CommandContext } from '../../command-spec.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { isConfirmed } from '../../prompt/is-confirmed.ts';
import { backupPlace, chosenCluster, explained } from './backup-place.ts';
import { interruptible } from './interruptible.ts';

/** `backup remove`: deletes a timeline that has ended, or all timelines of a cluster that is gone. */
export function removeBackups(context: CommandContext): Promise<void> {
  const { flags, io } = context;
  return explained(async () => {
    const [timeline, { clusterId }] = [flags.string('timeline').toLowerCase(), chosenCluster(context)];
    // A variable without a value must not mean all timelines.
    if (timeline === '' && (clusterId === undefined || flags.isGiven('timeline'))) {
      throw badArguments('say what to remove with --timeline or --cluster; "backup list" shows both');
    }
    const target = interruptible((await backupPlace(context)).target, io);
    let all: readonly Catalog[] = [];
    const read = async () => {
      all = await readCatalogs(target, clusterId);
      const chosen = all.filter((each) => timeline === '' || shortIdOf(each.timeline) === timeline);
      const what = timeline === '' ? `backups of cluster ${clusterId}` : `timeline ${timeline}`;
      if (chosen.length === 0) throw new CtlError(exitCode.error, `${target.url} has no ${what}`);
      for (const catalog of chosen.filter((each) => !hasEnded(each))) {
        const hint = 'Stop the cluster that writes it, wait a minute, and try again.';
        throw new CtlError(exitCode.error, `${describe(catalog)} is still in use`, hint);
      }
      return chosen;
    };
    let catalogs = await read();
    for (const catalog of catalogs) io.stdout.write(`remove ${describe(catalog)}${cautionOn(catalog, all)}\n`);
    if (!flags.bool('yes')) {
      if (!(await isConfirmed(io, 'Delete these backups for good?')))
        throw new CtlError(exitCode.error, 'nothing was removed');
      const shown = catalogs.map(({ timeline }) => timeline.id);
      // Its cluster may have started while the question was open.
      catalogs = (await read()).filter(({ timeline }) => shown.includes(timeline.id));
    }
    for (const [index, catalog] of catalogs.entries()) {
      await removeTimeline(target, catalog).catch((error) => {
        for (const [at, each] of catalogs.entries()) {
          const state = at < index ? 'removed' : at === index ? 'may be partly removed' : 'not removed';
          io.stderr.write(`${state}: ${describe(each)}\n`);
        }
        throw error;
      });
    }
    io.stdout.write(`Removed ${megabytes(catalogs.reduce((sum, each) => sum + sizeOf(each), 0))} from ${target.url}\n`);
  });
}

/** Silence does not prove that a cluster is gone. `all` are in the order of a listing. */
export function cautionOn(catalog: Catalog, all: readonly Catalog[]): string {
  const newest = all.find(
    ({ timeline, copies }) => timeline.clusterId === catalog.timeline.clusterId && copies.length > 0,
  );
  return newest === catalog
    ? '. It is the newest backup of its cluster. Make sure that the cluster is gone, and not just unable to write here'
    : '';
}

/** Whether its writer has missed storing even that nothing has changed. A clock may have been far ahead. */
export function hasEnded(catalog: Catalog): boolean {
  const silentMs = Date.now() - newestKnown(catalog).atMs;
  return silentMs > storedWithinMs || silentMs < -86_400_000;
}

export function describe(catalog: Catalog): string {
  const { timeline } = catalog;
  const facts = `${megabytes(sizeOf(catalog))}, last written ${timeText(newestKnown(catalog).atMs)}`;
  return `timeline ${shortIdOf(timeline)} of cluster ${timeline.clusterId} (${facts})`;
}

export function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
