import { CompactionRequest, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { longCall } from '../../connection/long-call.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { nearestSafe, parseInteger } from '../../text/parse-integer.ts';

/** `compaction <revision>` */
export async function compaction(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [text] = args;
  if (text === undefined || args.length > 1) throw badArguments('compaction command needs 1 argument');
  const revision = nearestSafe(parseInteger(text, 10, 'int64', (reason) => new CtlError(exitCode.error, reason)));
  using cluster = await Cluster.connect(context);
  const physical = flags.bool('physical');
  const request = CompactionRequest.create({ revision, physical });
  await cluster.write(services['etcdserverpb.KV'].Compact, request, physical ? longCall(context) : {});
  io.stdout.write(`compacted revision ${revision}\n`);
}
