import { NodeDisk } from '@quorate/node-ports';
import { DiskError } from '@quorate/ports';
import { RangeRequest, SnapshotRequest, services } from '@quorate/protocol';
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
  const [keep, makesRoom] = [flags.number('keep'), flags.bool('make-room')];
  const deletingFlag = keep > 0 ? '--keep' : makesRoom && '--make-room';
  if (deletingFlag && !dated) {
    throw badArguments(`${deletingFlag} requires {time} in the file name, such as backup-{time}.db`);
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
  const timeoutMs = flags.isGiven('command-timeout') ? flags.milliseconds('command-timeout') : undefined;
  using bar = new ProgressBar(io.stderr, 'saving');
  let version = '';
  let totalBytes: number | undefined;
  async function* blobs(): AsyncGenerator<Uint8Array, void, undefined> {
    const method = services['etcdserverpb.Maintenance'].Snapshot;
    // A member that is asked for by itself gives what it has: without a quorum, that may be all that is left.
    const endpoint = endpoints.length > 1 || deletingFlag ? await currentEndpoint(cluster, timeoutMs) : undefined;
    const connectTimeoutMs = endpoint === undefined ? undefined : flags.milliseconds('command-timeout');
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

/** The first endpoint to serve a linearizable read, which shows that it has all writes acknowledged before. */
async function currentEndpoint(cluster: Cluster, dialTimeoutMs = Number.POSITIVE_INFINITY): Promise<string> {
  await cluster.dial(dialTimeoutMs);
  const request = RangeRequest.create({ key: Buffer.from('health') });
  const reads = cluster.endpoints.map((endpoint) =>
    cluster.read(services['etcdserverpb.KV'].Range, request, { endpoint }).then(() => endpoint),
  );
  return Promise.any(reads).catch(({ errors: [{ message }] }) => {
    // A learner serves no such read, and may be there just for backups.
    if (reads.length === 1 && message.endsWith('not supported for learner')) return cluster.endpoints.join();
    const hint = 'To save what a member has, give only its endpoint, without --keep and --make-room.';
    throw new CtlError(exitCode.interrupted, `no member is known to be up to date: ${message}`, hint);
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
