import { restoreBackup } from '@quorate/backup';
import { type CommandContext, fileFailure, newMemberOptions, ProgressBar } from '@quorate/ctl/extend';
import { backupPlace, chosenMoment, explained, onceStored, warnOfUntimed } from './backup-place.ts';

/** `backup restore`: creates the data directory of a new member with the keys of a moment. */
export function restoreFromBackup(context: CommandContext): Promise<void> {
  const { flags, io } = context;
  return explained(async () => {
    const place = await backupPlace(context);
    const bumpRevision = flags.number('bump-revision');
    using bar = new ProgressBar(io.stderr, 'restoring');
    const moment = chosenMoment(context);
    const restore = () =>
      restoreBackup({
        ...place,
        ...moment,
        ...newMemberOptions(flags),
        bumpRevision,
        markCompacted: bumpRevision > 0,
        onProgress: (done, total) => bar.show(done, total),
      });
    const restored = await onceStored(moment, io, restore).catch((error) => {
      throw fileFailure(error);
    });
    bar[Symbol.dispose]();
    warnOfUntimed(io, restored.untimed);
    const { revision, originalClusterId, dataDirectory: made } = restored;
    io.stdout.write(`Restored revision ${revision} of cluster ${originalClusterId} to ${made}\n`);
    if (restored.members.length > 1) io.stdout.write(`Use --revision ${revision} for the other members.\n`);
  });
}
