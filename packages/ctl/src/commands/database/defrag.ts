import type { DefragmentResult } from '@quorate/bbolt';
import { NodeClock } from '@quorate/node-ports';
import type { CommandContext } from '../../command-spec.ts';
import { CtlError } from '../../ctl-error.ts';
import { tell } from '../../printing/tell.ts';
import { ProgressBar } from '../../progress/progress-bar.ts';
import { humanBytes } from '../../text/humanize.ts';
import { fileFailure } from '../snapshot/file-failure.ts';
import { databasePath, openDatabase } from './open-database.ts';

/** `defrag --data-dir`: defragments the database of a data directory that no member is using. */
export async function defrag(context: CommandContext): Promise<void> {
  const dataDirectory = context.flags.string('data-dir');
  const path = databasePath(dataDirectory);
  const startMs = performance.now();
  try {
    const database = await openDatabase(context, path, ' To defragment a running member, omit --data-dir.');
    let result: DefragmentResult;
    try {
      using bar = new ProgressBar(context.io.stderr, 'copying');
      result = await database.defragment({
        clock: new NodeClock(),
        tempPath: `${path}.tmp.defrag`,
        onProgress: (done, total) => bar.show(done, total),
      });
    } finally {
      await database.close();
    }
    report(context, path, result, performance.now() - startMs);
  } catch (error) {
    const failure = fileFailure(error);
    if (!(failure instanceof CtlError)) throw failure;
    const { exitCode, message, hint } = failure;
    throw new CtlError(exitCode, `Failed to defragment etcd data[${dataDirectory}] (${message})`, hint);
  }
}

/** Scripts wait for the words of this log line. */
function report(
  context: CommandContext,
  path: string,
  { sizeBytesBefore, sizeBytesAfter }: DefragmentResult,
  tookMs: number,
): void {
  const [before, after] = [humanBytes(sizeBytesBefore), humanBytes(sizeBytesAfter)];
  tell(context, `Defragmented ${path}: ${before} before, ${after} now`, [
    {
      message: 'finished defragmenting directory',
      fields: {
        path,
        'current-db-size-bytes-diff': sizeBytesAfter - sizeBytesBefore,
        'current-db-size-bytes': sizeBytesAfter,
        'current-db-size': after,
        took: `${tookMs.toFixed(3)}ms`,
      },
    },
  ]);
}
