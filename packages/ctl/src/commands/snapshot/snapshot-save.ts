import { NodeDisk } from '@quorate/node-ports';
import { DiskError } from '@quorate/ports';
import { SnapshotRequest, services } from '@quorate/protocol';
import { saveDatabaseSnapshot } from '@quorate/snapshot';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { ProgressBar } from '../../progress/progress-bar.ts';
import { DatedFiles } from './dated-files.ts';
import { diskReason, fileFailure } from './file-failure.ts';

/** A file takes a little more of its disk than its length. */
const roomFactor = 1.02;

/** `snapshot save <filename>`: has no time limit unless `--command-timeout` was given. */
export async function snapshotSave(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [name] = args;
  if (name === undefined || args.length > 1) throw badArguments('snapshot save expects one argument <filename>');
  const dated = DatedFiles.of(name);
  const keep = flags.number('keep');
  if (keep > 0 && dated === undefined) {
    throw badArguments('--keep requires {time} in the file name, such as backup-{time}.db');
  }
  const makesRoom = flags.bool('make-room');
  if (makesRoom && dated === undefined) {
    throw badArguments('--make-room requires {time} in the file name, such as backup-{time}.db');
  }
  const path = dated?.at(new Date()) ?? name;
  using cluster = await Cluster.connect(context);
  const { endpoints } = cluster;
  // Any member has a complete snapshot. Scripts know `etcdctl`, which refuses to choose one.
  if (endpoints.length > 1 && !context.tool.showsHints) {
    throw new CtlError(
      exitCode.interrupted,
      `snapshot must be requested to one selected node, not multiple [${endpoints.join(' ')}]`,
    );
  }
  const timeoutMs = flags.isGiven('command-timeout') ? flags.milliseconds('command-timeout') : undefined;
  using bar = new ProgressBar(io.stderr, 'saving');
  let version = '';
  let totalBytes: number | undefined;
  let isFirst = true;
  async function* blobs(): AsyncGenerator<Uint8Array, void, undefined> {
    const method = services['etcdserverpb.Maintenance'].Snapshot;
    const options = { signal: io.interrupted, ...(timeoutMs === undefined ? {} : { timeoutMs }) };
    for await (const message of cluster.messages(method, SnapshotRequest.create(), options)) {
      if (isFirst) {
        totalBytes = message.remainingBytes + message.blob.length;
        const removed = makesRoom && dated ? await dated.makeRoom(path, totalBytes * roomFactor) : [];
        for (const old of removed) io.stderr.write(`Removed ${old} to make room\n`);
      }
      isFirst = false;
      version ||= message.version;
      yield message.blob;
    }
  }
  try {
    await saveDatabaseSnapshot(new NodeDisk(), path, blobs(), (done) => bar.show(done, totalBytes));
  } catch (error) {
    throw saveFailure(error);
  }
  bar[Symbol.dispose]();
  io.stdout.write(`Snapshot saved at ${path}\n`);
  if (version !== '') io.stdout.write(`Server version ${version}\n`);
  const removed = keep > 0 && dated ? await dated.keepNewest(keep) : [];
  for (const old of removed) io.stdout.write(`Removed ${old}\n`);
}

/** Any failure before the file is complete exits with the code for an interrupted command. */
function saveFailure(error: unknown): unknown {
  if (error instanceof DiskError && error.cause instanceof Error && 'syscall' in error.cause) {
    const call = String(error.cause.syscall);
    return new CtlError(exitCode.interrupted, `could not ${call} ${error.path} (${diskReason(error)})`);
  }
  const failure = fileFailure(error);
  if (!(failure instanceof CtlError)) return failure;
  return new CtlError(exitCode.interrupted, failure.message, failure.hint);
}
