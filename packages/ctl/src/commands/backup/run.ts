import { once } from 'node:events';
import { hostname } from 'node:os';
import { BackupWriter, type BackupWriterOptions } from '@quorate/backup';
import { adviceOf } from '@quorate/diagnosis/conditions';
import { parseSize } from '@quorate/go-text';
import { NodeClock, NodeRandom } from '@quorate/node-ports';
import type { CommandContext } from '../../command-spec.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { backupPlace, explained } from './backup-place.ts';
import { withClient } from './cluster-keys.ts';
import { placeMemory } from './place-memory.ts';
import { WatchSource } from './watch-source.ts';

/** How often the cluster is asked for its revision, in milliseconds. */
const refreshEveryMs = 250;
/** How long the last changes may take after an interrupt, in milliseconds. */
const flushMsMax = 8000;
const behindMsMax = 60_000;

/** `backup run`: backs up a cluster that does not do so by itself, until interrupted. */
export function runBackups(context: CommandContext): Promise<void> {
  const { flags, io } = context;
  return explained(async () => {
    const sizeBytesMax = sizeLimit(flags.string('size-limit'));
    const { target, key } = await backupPlace(context, flags.string('to'));
    await withClient(context, async (client) => {
      const clock = new NodeClock();
      const source = await WatchSource.connect(client);
      const say = (message: string, fields: Readonly<Record<string, unknown>> = {}): void => {
        const details = Object.entries(fields).map(
          ([name, value]) => `${name}: ${value instanceof Error ? value.message : value}`,
        );
        io.stderr.write(`${new Date().toISOString()} ${[message, ...details].join(', ')}\n`);
      };
      source.onWarning = say;
      let memory: BackupWriterOptions['memory'];
      try {
        memory = placeMemory(io.env, source.clusterId, target.url);
      } catch (error) {
        say('if the backups disappear while this does not run, it will start over without a warning', { error });
      }
      const writer = new BackupWriter({
        source,
        target,
        key,
        clock,
        host: hostname(),
        random: new NodeRandom(),
        keepMs: flags.milliseconds('keep'),
        sizeBytesMax,
        ...(memory === undefined ? {} : { memory }),
        adviceOf,
        logger: { debug() {}, info: say, warn: say, error: say },
        isResponsible: () => true,
      });
      writer.start();
      io.stdout.write(`Backing up cluster ${source.clusterId} to ${target.url} until you press Ctrl-C\n`);
      let [responds, isBehind] = [true, false];
      while (!io.interrupted.aborted) {
        const error = await source.refresh().catch((failure: unknown) => failure);
        if (error !== undefined && responds) say('the cluster does not respond', { error });
        if (error === undefined && !responds) say('the cluster responds again');
        responds = error === undefined;
        // There is no gauge here.
        const { missingMs } = writer.status;
        if (missingMs > behindMsMax !== isBehind)
          say(isBehind ? 'the backups have caught up' : 'the last minute cannot be restored yet');
        isBehind = missingMs > behindMsMax;
        const pause = AbortSignal.any([io.interrupted, AbortSignal.timeout(refreshEveryMs)]);
        if (!pause.aborted) await once(pause, 'abort');
      }
      const isFlushed = await writer.flush(flushMsMax);
      writer.stop();
      if (!isFlushed) throw new CtlError(exitCode.error, 'the last changes are not backed up');
    });
  });
}

function sizeLimit(text: string): number | undefined {
  const bytes = parseSize(text);
  if (text === '' || (bytes ?? 0) >= 1024 ** 2) return bytes;
  throw badArguments(`--size-limit must be a size like 500GiB, and at least 1MiB, not "${text}"`);
}
