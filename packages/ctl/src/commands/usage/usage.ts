import { existsSync } from 'node:fs';
import { usageView } from '@quorate/browsing/views';
import { type KeyRange, prefix } from '@quorate/client/raw';
import { keyText } from '@quorate/go-text';
import { RangeRequest, services, UsageRequest, type UsageResponse } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { explainError } from '../../connection/explain-error.ts';
import { readAllowed } from '../../connection/read-allowed.ts';
import { badArguments, isUnimplemented } from '../../ctl-error.ts';
import { outputFormat, print } from '../../printing/print.ts';
import { ElapsedTime } from '../../progress/elapsed-time.ts';
import { inSnapshotIfLarge } from './in-snapshot-if-large.ts';
import { usagePrintout } from './usage-printout.ts';

const limitMax = 100;

const { Range } = services['etcdserverpb.KV'];

/** `usage [prefix]` */
export async function usage(context: CommandContext): Promise<void> {
  const request = requestOf(context);
  const { flags } = context;
  if (flags.isGiven('file')) return await usageOfFile(context, request);
  using cluster = await Cluster.connect(context);
  const response = await cluster.read(services['quoratepb.Usage'].Status, request).catch(async (error) => {
    if (!isUnimplemented(error)) throw error;
    return await scan(context, cluster, request).catch((failure) => {
      throw explainError(failure, context);
    });
  });
  await show(context, response, async (key) => {
    const { kvs } = await cluster.read(Range, RangeRequest.create({ key, serializable: true }));
    return kvs[0]?.value;
  });
}

function requestOf({ args, flags }: CommandContext): UsageRequest {
  if (args.length > 1) throw badArguments('usage takes one prefix');
  const separator = Buffer.from(flags.string('separator'));
  if (separator.length !== 1) throw badArguments('--separator must be one ASCII character');
  const limit = flags.number('limit');
  if (limit < 1 || limit > limitMax) throw badArguments(`--limit must be from 1 to ${limitMax}`);
  return UsageRequest.create({ prefix: Buffer.from(args[0] ?? ''), limit, separator });
}

async function usageOfFile(context: CommandContext, request: UsageRequest): Promise<void> {
  const path = context.flags.string('file');
  if (path === '') throw badArguments('--file must not be empty');
  outputFormat(context);
  try {
    const { openUsageFile } = await import('./open-usage-file.ts');
    await using file = await openUsageFile(path);
    await show(context, file.usage(request), async (key) => file.value(key));
  } catch (error) {
    throw (await import('../snapshot/file-failure.ts')).snapshotFailure(error, path);
  }
}

async function scan(context: CommandContext, cluster: Cluster, request: UsageRequest): Promise<UsageResponse> {
  const { io } = context;
  using _ = new ElapsedTime(io.stderr, 'reading all keys and their history');
  const copied = await inSnapshotIfLarge(context, cluster, (file) => file.usage(request));
  if (copied) {
    const { Status } = services['etcdserverpb.Maintenance'];
    const { dbSize, dbSizeInUse, dbSizeQuota } = await cluster.read(Status, Status.request.create());
    return { ...copied, dbSize, dbSizeInUse, dbSizeQuota };
  }
  const wanted = prefix(request.prefix);
  const probe = async (range: KeyRange) => {
    await cluster.read(Range, RangeRequest.create({ ...range, countOnly: true }));
    return range;
  };
  // The sentence about permissions comes with the result.
  const quiet = { ...context, io: { ...io, stderr: { ...io.stderr, write: () => true } } };
  const ranges = await readAllowed(quiet, cluster, wanted, probe);
  const { scanUsage } = await import('./scan-usage.ts');
  const response = await scanUsage(await cluster.client(), request, ranges, io.interrupted);
  return { ...response, isPartial: ranges[0] !== wanted };
}

async function show(
  context: CommandContext,
  response: UsageResponse,
  readValue: (key: Uint8Array) => Promise<Uint8Array | undefined>,
): Promise<void> {
  const { args, io } = context;
  if (response.isPartial) io.stderr.write('These are only the keys that you may read.\n');
  await print(context, usagePrintout(response, await usageView(response, { keyText, readValue })));
  const [given = ''] = args;
  if (response.total?.versions === 0 && existsSync(given) && !context.flags.isGiven('file')) {
    io.stderr.write('To count in a file, name it with --file.\n');
  }
}
