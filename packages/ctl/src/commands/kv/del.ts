import { goQuote } from '@quorate/go-text';
import { DeleteRangeRequest, services } from '@quorate/protocol';
import type { Flags } from '../../arguments/flags.ts';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { print } from '../../printing/print.ts';
import { isConfirmed } from '../../prompt/is-confirmed.ts';
import { pause } from '../../prompt/until-interrupted.ts';
import { explainNothing } from './explain-nothing.ts';
import { selectKeys } from './key-selection.ts';
import { deletePrintout } from './kv-printouts.ts';

/** Time to interrupt the deletion of a range, in milliseconds. */
const reconsiderMs = 2_000;

/** `del <key> [range_end]` */
export async function del(context: CommandContext): Promise<void> {
  const request = deleteRequest(context.args, context.flags);
  await confirmRange(context);
  using cluster = await Cluster.connect(context);
  if (context.flags.bool('prefix')) await confirmPrefix(context, cluster);
  const response = await cluster.write(services['etcdserverpb.KV'].DeleteRange, request);
  await print(context, deletePrintout(response));
  if (response.deleted === 0) await explainNothing(context, cluster);
}

/** People who leave out the slash at the end of a folder may not mean the folders beside it. */
async function confirmPrefix({ args, io, tool }: CommandContext, cluster: Cluster): Promise<void> {
  if (!tool.showsHints || io.stdin.isTTY !== true || !io.stderr.isTerminal) return;
  const { neighboursOf } = await import('../keys/neighbours.ts');
  const neighbours = await neighboursOf(cluster, args[0] ?? '');
  if (neighbours === undefined || (await isConfirmed(io, `This also deletes ${neighbours}. Go on?`))) return;
  throw new CtlError(exitCode.error, 'nothing was deleted');
}

/** People who name two keys may not mean all keys between them. As in etcd's tool, they can interrupt the command. */
async function confirmRange({ args, flags, io, tool }: CommandContext): Promise<void> {
  const [first = '', end] = args;
  const isScript = tool.showsHints && !io.stderr.isTerminal;
  if (end === undefined || flags.bool('range') || isScript) return;
  const keys = `Keys between ${goQuote(first)} and ${goQuote(end)} will be deleted.`;
  const ways =
    'Please interrupt the command within next 2 seconds to cancel. You can provide `--range` flag to avoid the delay.';
  io.stderr.write(`Warning: ${keys} ${ways}\n`);
  await pause(io, reconsiderMs);
}

/**
 * Builds the request from the arguments and flags of `del`.
 *
 * @throws {CtlError}
 */
export function deleteRequest(args: readonly string[], flags: Flags): DeleteRangeRequest {
  if (args.length === 0 || args.length > 2) {
    throw badArguments('del command needs one argument as key and an optional argument as range_end');
  }
  return DeleteRangeRequest.create({ ...selectKeys(args, flags), prevKv: flags.bool('prev-kv') });
}
