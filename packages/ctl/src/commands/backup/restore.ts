import { type RestoredBackup, restoreBackup } from '@quorate/backup';
import { shortIdOf, timeText } from '@quorate/backup/catalog';
import { NodeClock } from '@quorate/node-ports';
import { AlarmType, type ResponseHeader } from '@quorate/protocol';
import { hex16 } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { ProgressBar } from '../../progress/progress-bar.ts';
import { fileFailure } from '../snapshot/file-failure.ts';
import { resolvedMemberOptions } from '../snapshot/new-member-options.ts';
import { restoreSummary } from '../snapshot/restore-summary.ts';
import { backupPlace, chosenPoint, explained, onceStored, warnOfDamage, warnOfDoubts } from './backup-place.ts';
import { withClient } from './cluster-keys.ts';
import { interruptible, stopIfInterrupted } from './interruptible.ts';

/** Time for a member to tell its revision, in milliseconds. */
const statusMsMax = 2000;
/** At most this many earlier points of a revision are named. */
const choicesMax = 10;

/** `backup restore`: creates the data directory of a new member from a recovery point. */
export function restoreFromBackup(context: CommandContext): Promise<void> {
  const { flags, io } = context;
  return explained(async () => {
    const query = chosenPoint(context);
    const place = await backupPlace(context);
    const member = await resolvedMemberOptions(flags);
    using bar = new ProgressBar(io.stderr, 'restoring');
    const restore = () =>
      restoreBackup({
        ...place,
        target: interruptible(place.target, io),
        ...query,
        ...member,
        clock: new NodeClock(),
        onProgress: (done, total) => {
          stopIfInterrupted(io);
          bar.show(done, total);
        },
        onDamage: (error) => warnOfDamage(io, error),
      });
    const restored = await onceStored(query, io, restore).catch((error) => {
      bar[Symbol.dispose]();
      if (io.interrupted.aborted) io.stderr.write('Nothing was restored\n');
      throw fileFailure(error);
    });
    bar[Symbol.dispose]();
    warnOfDoubts(io, restored);
    for (const warning of warningsOf(restored)) io.stderr.write(`warning: ${warning}\n`);
    if (
      flags.string('from') === '' &&
      query.atMs === undefined &&
      query.revision === undefined &&
      query.point === undefined
    ) {
      await warnOfRunningCluster(context, restored);
    }
    const { revision, originalClusterId, dataDirectory, point, atMs, raise } = restored;
    io.stdout.write(`Restored revision ${revision} of cluster ${originalClusterId} to ${dataDirectory}\n`);
    io.stdout.write(`Recovery point ${point} of ${timeText(atMs)}: ${distanceOf(restored)}\n`);
    for (const line of restoreSummary(restored, member)) io.stdout.write(`${line}\n`);
    if (restored.members.length === 1) return;
    io.stdout.write(
      `Use --point ${point}${restored.revisions.awaitsRaise ? '' : `+${raise}`} for the other members.\n`,
    );
  });
}

async function warnOfRunningCluster(context: CommandContext, restored: RestoredBackup): Promise<void> {
  const status = withClient(context, ({ maintenance }) => maintenance.status({ timeoutMs: statusMsMax }));
  const header = (await status.catch(() => undefined))?.header;
  const difference = header && differenceFrom(header, restored);
  if (difference) context.io.stderr.write(`warning: ${difference}\n`);
}

/** The member that has named the target may have writes that the target lacks, or lack those of a clone. */
export function differenceFrom(
  running: Pick<ResponseHeader, 'clusterId' | 'revision'>,
  { revision, originalClusterId }: Pick<RestoredBackup, 'revision' | 'originalClusterId'>,
): string | undefined {
  const text = `the running cluster is at revision ${running.revision}, and the backups end at ${revision}`;
  if (running.revision > revision) return text;
  const isBehind = running.revision < revision && hex16(running.clusterId) === originalClusterId;
  return isBehind ? `${text}: either that member is behind, or these are a clone's backups` : undefined;
}

function distanceOf({ revision, atMs, timeline, newest, hasLaterState, hasRivals }: RestoredBackup): string {
  if (hasRivals) return "the target also has another timeline with this cluster id, which may be a clone's";
  const write = `the newest known write (revision ${newest.revision}, stored ${timeText(newest.atMs)})`;
  if (newest.timeline.id !== timeline.id) return `${write} is in another timeline, ${shortIdOf(newest.timeline)}`;
  if (hasLaterState)
    return 'it has the newest keys, but the target has later records of users, roles, leases or alarms';
  if (newest.revision === revision) return 'it has the newest write in the target';
  const seconds = Math.max(0, Math.round((newest.atMs - atMs) / 1000));
  const time =
    seconds < 120
      ? `${seconds} s`
      : seconds < 7200
        ? `${Math.round(seconds / 60)} min`
        : `${Math.round(seconds / 3600)} h`;
  const count = newest.revision - revision;
  return `${count} revision${count === 1 ? '' : 's'} and ${time} before ${write}`;
}

function* warningsOf(restored: RestoredBackup): Generator<string> {
  const { hasExactState, revision, raise, highestRevision, point, earlierPoints = [] } = restored;
  if (earlierPoints.length > 0) {
    const choices = earlierPoints
      .slice(0, choicesMax)
      .map(({ point, atMs }) => (atMs === undefined ? point : `${point} (${timeText(atMs)})`));
    yield `users, roles or leases had ${earlierPoints.length + 1} different states at revision ${revision}, and this is the latest. ` +
      `Choose an earlier one with --point, oldest first: ${choices.join(', ')}`;
  }
  for (const alarm of restored.alarms ?? []) {
    const name = alarm === AlarmType.Corrupt ? 'CORRUPT' : 'NOSPACE';
    yield `the alarm ${name} was raised at this point and is restored with it, so the cluster will refuse writes. ` +
      'Once it runs, clear the alarm with: quoratectl alarm disarm';
  }
  if (!hasExactState) {
    yield 'users, roles and leases are restored from an earlier point, because the backups lack those of this one';
  }
  if (raise > 0 && !restored.revisions.awaitsRaise && revision + raise <= highestRevision) {
    yield `this member begins at revision ${revision + raise}, but the backups already reach ${highestRevision}, so a new cluster would ` +
      `repeat revisions. If running members began at that revision too, start this one. Otherwise restore every member again with --point ${point}`;
  }
}
