import { keyChanges, keysOf, RecoveryPlan } from '@quorate/backup/recover';
import { RecoveryAction } from '@quorate/protocol';
import { afterGrace, describeUnwritten } from '@quorate/protocol/writing';
import type { CommandContext } from '../../command-spec.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { ProgressBar } from '../../progress/progress-bar.ts';
import { isConfirmed } from '../../prompt/is-confirmed.ts';
import { visibleKey } from '../../text/visible-key.ts';
import { backupPlace, chosenPoint, explained, warnOfOtherCluster, withPoint } from './backup-place.ts';
import { chosenKeys } from './chosen-keys.ts';
import { clusterOf, keysBelow, withClient } from './cluster-keys.ts';
import { stopIfInterrupted } from './interruptible.ts';

/** Of the keys whose lease has ended, this many are named. Kubernetes has thousands, for its events. */
const namedMax = 10;

/** `backup recover`: puts keys back as they were at a moment, after showing what will happen. */
export function recoverKeys(context: CommandContext): Promise<void> {
  const { flags, io } = context;
  return explained(async () => {
    const { prefix, includes } = chosenKeys(context);
    // An empty prefix means all keys, as in `get --prefix ''`.
    if (prefix === '' && !flags.isGiven('prefix')) {
      throw new CtlError(
        exitCode.badArguments,
        'say which keys to recover',
        'Use --prefix or --namespace; --prefix "" means all keys.',
      );
    }
    const place = await backupPlace(context);
    await withPoint(context, place, chosenPoint(context), (opened) =>
      withClient(context, async (...client) => {
        await warnOfOtherCluster(context, opened, client[0]);
        const cluster = clusterOf(...client, afterGrace(io.interrupted));
        const choices = { overwrites: flags.bool('overwrite'), withoutLeases: flags.bool('without-leases') };
        const range = keysBelow(prefix);
        const plan = await RecoveryPlan.of(
          cluster,
          keyChanges(keysOf(opened, range), cluster.keys(range)),
          choices,
          includes,
        );
        stopIfInterrupted(io);
        for (const line of linesOf(plan.keys)) io.stdout.write(`${line}\n`);
        for (const warning of await plan.warnings()) io.stdout.write(`warning: ${visibleKey(warning)}\n`);
        if (plan.puts.length === 0) return;
        if (!flags.bool('yes') && !(await isConfirmed(io, questionOf(context, plan.puts.length)))) {
          throw new CtlError(exitCode.error, 'nothing was changed');
        }
        await carryOut(context, plan);
      }),
    );
  });
}

async function carryOut({ io }: CommandContext, plan: RecoveryPlan): Promise<void> {
  const total = plan.puts.length;
  let done = 0;
  using bar = new ProgressBar(io.stderr, 'recovering', String);
  const report = await plan.write({
    signal: io.interrupted,
    onWritten: ({ length }) => {
      done += length;
      bar.show(done, total);
    },
  });
  bar[Symbol.dispose]();
  const { written, changed, unknown, revision, error } = report;
  io.stderr.write(describeUnwritten(plan.puts, report, visibleKey, io.stderr.isTerminal));
  if (written.length + changed.length < total) {
    const count = `${unknown.length > 0 ? 'At least ' : ''}${written.length} of ${total}`;
    io.stderr.write(`${count} keys are recovered. Run the command again for the others.\n`);
    stopIfInterrupted(io);
    throw error;
  }
  if (error instanceof Error) io.stderr.write(`warning: ${error.message}\n`);
  if (changed.length > 0) io.stdout.write(`Kept ${changed.length} keys that were changed in the meantime\n`);
  io.stdout.write(`Recovered ${written.length} keys; the cluster is at revision ${revision}\n`);
}

/** What a recovery will do: a line for each key that exists in the backup, and the number of others. */
function linesOf(plan: RecoveryPlan['keys']): readonly string[] {
  if (plan.length === 0) return ['Nothing is different: there are no such keys, or all of them are as they were.'];
  const chosen = (wanted: RecoveryAction) => plan.filter(({ action }) => action === wanted);
  const written = plan.flatMap(({ key, action }) => {
    if (action === RecoveryAction.PutBack) return [`put back ${visibleKey(key)}`];
    return action === RecoveryAction.Overwrite ? [`overwrite ${visibleKey(key)}`] : [];
  });
  const created = chosen(RecoveryAction.KeepCreated).length;
  const leased = chosen(RecoveryAction.LeaseEnded);
  return [
    ...written,
    ...chosen(RecoveryAction.Keep).map(
      ({ key }) => `keep ${visibleKey(key)}, which was changed since (--overwrite replaces it)`,
    ),
    ...(created > 0 ? [`keep ${created} keys that were created since`] : []),
    ...(leased.length > 0
      ? [`leave out ${leased.length} keys whose lease has ended (--without-leases recovers them)`]
      : []),
    ...leased.slice(0, namedMax).map(({ key }) => `  ${visibleKey(key)}`),
    ...(leased.length > namedMax ? ['  …'] : []),
  ];
}

function questionOf({ flags }: CommandContext, count: number): string {
  const cluster = flags.has('cluster-name') ? flags.string('cluster-name') : '';
  return `Write ${count} keys${cluster && ` to ${cluster}`}?`;
}
