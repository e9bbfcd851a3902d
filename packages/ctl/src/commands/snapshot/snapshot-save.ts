import { mayBeStale } from '@quorate/client/raw';
import { NodeDisk } from '@quorate/node-ports';
import { DiskError } from '@quorate/ports';
import { SnapshotRequest, services } from '@quorate/protocol';
import { saveDatabaseSnapshot } from '@quorate/snapshot/files';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { explainError, serverText } from '../../connection/explain-error.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { ProgressBar } from '../../progress/progress-bar.ts';
import { DatedFiles } from './dated-files.ts';
import { diskReason, fileFailure } from './file-failure.ts';

/** A file takes a little more of its disk than its length. */
const roomFactor = 1.02;

/** `snapshot save <filename>`: only connecting has a time limit, unless `--command-timeout` was given. */
export async function snapshotSave(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [name] = args;
  if (name === undefined || args.length > 1) throw badArguments('snapshot save expects one argument <filename>');
  const dated = DatedFiles.of(name);
  const [keep, makesRoom] = [flags.number('keep'), flags.bool('make-room')];
  const deletingFlag = keep > 0 ? '--keep' : makesRoom && '--make-room';
  if (deletingFlag && !dated) {
    throw badArguments(`${deletingFlag} requires {time} in the file name, such as backup-{time}.db`);
  }
  const allowsStale = flags.bool('allow-stale');
  if (deletingFlag && allowsStale) {
    throw badArguments(
      `--allow-stale cannot be used with ${deletingFlag}, which may delete snapshots with later writes`,
    );
  }
  const path = dated?.at(new Date()) ?? name;
  using cluster = await Cluster.connect(context);
  const { endpoints } = cluster;
  // Scripts know `etcdctl`, which refuses to choose a member.
  if (endpoints.length > 1 && !context.tool.showsHints) {
    throw new CtlError(
      exitCode.interrupted,
      `snapshot must be requested to one selected node, not multiple [${endpoints.join(' ')}]`,
    );
  }
  if (endpoints.length > 1 && allowsStale) {
    throw badArguments('--allow-stale needs a single endpoint: `endpoint status` shows which member has the most');
  }
  const timeoutMs = flags.isGiven('command-timeout') ? flags.milliseconds('command-timeout') : undefined;
  using bar = new ProgressBar(io.stderr, 'saving');
  let version = '';
  let totalBytes: number | undefined;
  async function* blobs(): AsyncGenerator<Uint8Array, void, undefined> {
    const method = services['etcdserverpb.Maintenance'].Snapshot;
    const connectTimeoutMs = flags.milliseconds('command-timeout');
    await cluster.dial(connectTimeoutMs);
    const endpoint = allowsStale ? undefined : await currentEndpoint(context, cluster);
    const options = { signal: io.interrupted, timeoutMs, connectTimeoutMs, endpoint };
    for await (const message of cluster.messages(method, SnapshotRequest.create(), options)) {
      if (totalBytes === undefined) {
        totalBytes = message.remainingBytes + message.blob.length;
        const removed = makesRoom && dated ? await dated.makeRoom(path, totalBytes * roomFactor) : [];
        for (const old of removed) io.stderr.write(`Removed ${old} to make room\n`);
      }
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

/** The refusal names the flag in its message, because `etcdctl` shows no hints. */
async function currentEndpoint(context: CommandContext, cluster: Cluster): Promise<string> {
  return cluster.currentEndpoint().catch((error) => {
    if (!mayBeStale(error)) throw explainError(error, context);
    const why = error.code === 'timeout' ? 'no quorum has confirmed it in time' : serverText(error);
    throw new CtlError(
      exitCode.interrupted,
      `no member is known to have all acknowledged writes (${why}). To save what one member has, add --allow-stale`,
    );
  });
}

/** Any failure before the file is complete exits with the code for an interrupted command. */
function saveFailure(error: unknown): unknown {
  if (error instanceof DiskError && error.cause instanceof Error && 'syscall' in error.cause) {
    return new CtlError(exitCode.interrupted, `could not ${error.cause.syscall} ${error.path} (${diskReason(error)})`);
  }
  const failure = fileFailure(error);
  return failure instanceof CtlError ? new CtlError(exitCode.interrupted, failure.message, failure.hint) : failure;
}
