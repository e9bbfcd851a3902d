import { hexId } from '@quorate/protocol/conventions';
import { restoreSnapshot } from '@quorate/snapshot';
import { hasMember } from '@quorate/snapshot/files';
import type { CommandContext } from '../../command-spec.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { tell } from '../../printing/tell.ts';
import { ProgressBar } from '../../progress/progress-bar.ts';
import { snapshotFailure } from './file-failure.ts';
import { newMemberOptions, resolvedMemberOptions } from './new-member-options.ts';
import { restoreSummary } from './restore-summary.ts';

/** `snapshot restore <filename>` */
export async function snapshotRestore(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [snapshotPath] = args;
  if (snapshotPath === undefined || args.length > 1) {
    throw badArguments('snapshot restore requires exactly one argument');
  }
  using bar = new ProgressBar(io.stderr, 'restoring');
  try {
    if (flags.bool('if-missing') && (await hasMember(newMemberOptions(flags)))) {
      io.stderr.write('The data directory already contains a member; nothing was restored\n');
      return;
    }
    const options = await resolvedMemberOptions(flags);
    const restored = await restoreSnapshot({
      ...options,
      snapshotPath,
      skipHashCheck: flags.bool('skip-hash-check'),
      isUnattended: flags.bool('if-missing'),
      markCompacted: flags.bool('mark-compacted'),
      onProgress: (done, total) => {
        // What is there so far is removed, because nobody can start a member with it, or restore into its place.
        if (io.interrupted.aborted) throw new CtlError(exitCode.interrupted, '');
        bar.show(done, total);
      },
    });
    bar[Symbol.dispose]();
    const member = hexId(restored.memberId);
    const summary = restoreSummary(restored, options);
    tell(
      context,
      [`Restored ${snapshotPath} to ${restored.dataDirectory}, for member ${member}`, ...summary].join('\n'),
      [
        ...summary.map((message) => ({ message })),
        ...restored.members.map(({ id, peerUrls, isLearner }) => ({
          message: 'added member',
          fields: {
            'cluster-id': hexId(restored.clusterId),
            'local-member-id': '0',
            'added-peer-id': hexId(id),
            'added-peer-peer-urls': peerUrls,
            'added-peer-is-learner': isLearner,
          },
        })),
        {
          message: 'restored snapshot',
          fields: {
            path: snapshotPath,
            'wal-dir': restored.walDirectory,
            'data-dir': restored.dataDirectory,
            'snap-dir': restored.snapDirectory,
          },
        },
      ],
    );
  } catch (error) {
    throw snapshotFailure(error, snapshotPath);
  }
}
