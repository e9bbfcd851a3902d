import { NodeClock, NodeDisk } from '@quorate/node-ports';
import { databaseSnapshotStatus, type SnapshotStatus } from '@quorate/snapshot';
import type { CommandContext } from '../../command-spec.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { field } from '../../printing/message-printout.ts';
import { outputFormat, type Printout, print } from '../../printing/print.ts';
import { ProgressBar } from '../../progress/progress-bar.ts';
import { humanBytes } from '../../text/humanize.ts';
import { snapshotFailure } from './file-failure.ts';

/** `snapshot status <filename>` */
export async function snapshotStatus(context: CommandContext): Promise<void> {
  const { args, io } = context;
  const [path] = args;
  if (path === undefined || args.length > 1) throw badArguments('snapshot status requires exactly one argument');
  outputFormat(context);
  const disk = new NodeDisk();
  if ((await disk.kind(path)) === undefined) {
    throw new CtlError(exitCode.error, `stat ${path}: no such file or directory`);
  }
  using bar = new ProgressBar(io.stderr, 'reading');
  const options = { clock: new NodeClock(), onProgress: bar.show.bind(bar) };
  const status = await databaseSnapshotStatus(disk, path, options).catch((error) => {
    throw snapshotFailure(error, path);
  });
  bar[Symbol.dispose]();
  await print(context, statusPrintout(status));
}

function statusPrintout({ hash, revision, totalKey, totalSize, version }: SnapshotStatus): Printout {
  const row = [hash.toString(16), String(revision), String(totalKey), humanBytes(totalSize), version];
  return {
    simple: (out) => out.line(row.join(', ')),
    fields: (out) => {
      field(out, 'Hash', hash);
      field(out, 'Revision', revision);
      field(out, 'Keys', totalKey);
      field(out, 'Size', totalSize);
      field(out, 'Version', version);
    },
    json: () => ({ hash, revision, totalKey, totalSize, version }),
    table: () => ({ headings: ['Hash', 'Revision', 'Total Keys', 'Total Size', 'Version'], rows: [row] }),
  };
}
