import { RangeRequest, RangeResponse, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { print } from '../../printing/print.ts';
import { keyCount } from '../../text/key-count.ts';
import { deleteRequest } from '../kv/del.ts';
import { rangePrintout } from '../kv/kv-printouts.ts';

/** `del --dry-run`: prints the keys that `del` would delete. Their number goes to standard error. */
export async function delDryRun(context: CommandContext): Promise<void> {
  const { key, rangeEnd, prevKv } = deleteRequest(context.args, context.flags);
  using cluster = await Cluster.connect(context);
  const request = RangeRequest.create({ key, rangeEnd, keysOnly: !prevKv });
  const response = await cluster.read(services['etcdserverpb.KV'].Range, request);
  const printout = rangePrintout(RangeResponse.create(response));
  await print(context, {
    ...printout,
    simple: (out) => {
      for (const pair of response.kvs) {
        out.keyLine(pair.key);
        if (prevKv) out.bytesLine(pair.value);
      }
    },
  });
  context.io.stderr.write(`${keyCount(response.count)} would be deleted. Nothing has been.\n`);
}
