import { buffer } from 'node:stream/consumers';
import { losslessBytes } from '@quorate/go-text';
import { PutRequest, services } from '@quorate/protocol';
import type { Flags } from '../../arguments/flags.ts';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments } from '../../ctl-error.ts';
import { print } from '../../printing/print.ts';
import { untilInterrupted } from '../../prompt/until-interrupted.ts';
import { parseHexId } from '../../text/parse-hex-id.ts';
import { putPrintout } from './kv-printouts.ts';

/** `put <key> <value>` */
export async function put(context: CommandContext): Promise<void> {
  const { args, flags, io, tool } = context;
  // etcd's tools ignore the rest of the value.
  if (args.length > 2 && tool.showsHints) {
    const hint = `Quote a value with spaces: ${JSON.stringify(args.slice(1).join(' '))}`;
    throw badArguments(`put takes one key and one value, not ${args.length} arguments`, hint);
  }
  const readsInput = args.length === 1 && !flags.bool('ignore-value') && io.stdin.isTTY !== true;
  const request = putRequest(args, flags, readsInput ? await untilInterrupted(io, buffer(io.stdin)) : undefined);
  using cluster = await Cluster.connect(context);
  await print(context, putPrintout(await cluster.write(services['etcdserverpb.KV'].Put, request)));
}

/** Builds the request from the arguments and flags of `put`. `input` is the value if the arguments have none. */
export function putRequest(args: readonly string[], flags: Flags, input?: Uint8Array): PutRequest {
  const [key, given] = args;
  const ignoreValue = flags.bool('ignore-value');
  if (key === undefined || (given === undefined && !ignoreValue && !input?.length)) {
    throw badArguments('put command needs 1 argument and input from stdin or 2 arguments');
  }
  if (ignoreValue && args.length > 1) {
    throw badArguments("put command needs only 1 argument when 'ignore-value' is set");
  }
  return PutRequest.create({
    key: losslessBytes(key),
    value: input ?? losslessBytes(given ?? ''),
    lease: parseHexId(flags.string('lease'), 'lease ID'),
    prevKv: flags.bool('prev-kv'),
    ignoreValue,
    ignoreLease: flags.bool('ignore-lease'),
  });
}
