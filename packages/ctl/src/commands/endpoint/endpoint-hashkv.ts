import { goQuote } from '@quorate/go-text';
import { HashKVRequest, HashKVResponse, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster, chosenEndpoints } from '../../connection/cluster.ts';
import { longCall } from '../../connection/long-call.ts';
import { alreadySaid, CtlError } from '../../ctl-error.ts';
import { grownList } from '../../format/go-json.ts';
import { messageJson } from '../../format/message-json.ts';
import { field, headerFields, untyped } from '../../printing/message-printout.ts';
import { type Printout, print } from '../../printing/print.ts';

interface EndpointHash {
  readonly endpoint: string;
  readonly hash: HashKVResponse;
}

/** `endpoint hashkv` */
export async function endpointHashKv(context: CommandContext): Promise<void> {
  using cluster = await Cluster.connect(context);
  const request = HashKVRequest.create({ revision: context.flags.number('rev') });
  const hashes: EndpointHash[] = [];
  let failure: CtlError | undefined;
  for (const endpoint of await chosenEndpoints(cluster, context.flags.bool('cluster'))) {
    try {
      const options = { endpoint, ...longCall(context) };
      const hash = await cluster.read(services['etcdserverpb.Maintenance'].HashKV, request, options);
      hashes.push({ endpoint, hash });
    } catch (error) {
      if (!(error instanceof CtlError)) throw error;
      context.io.stderr.write(`Failed to get the hash of endpoint ${endpoint} (${error.message})\n`);
      failure = error;
    }
  }
  await print(context, hashPrintout(hashes));
  if (failure !== undefined) throw alreadySaid(context, failure);
}

function hashPrintout(hashes: readonly EndpointHash[]): Printout {
  const rows = hashes.map(({ endpoint, hash }) => [endpoint, String(hash.hash), String(hash.hashRevision)]);
  return {
    simple: (out) => {
      for (const row of rows) out.line(row.join(', '));
    },
    fields: (out) => {
      for (const { endpoint, hash } of hashes) {
        headerFields(out, hash.header);
        field(out, 'Endpoint', goQuote(endpoint));
        field(out, 'Hash', hash.hash);
        field(out, 'HashRevision', hash.hashRevision);
        out.line();
      }
    },
    json: () =>
      grownList(
        hashes.map(({ endpoint, hash }) => ({
          Endpoint: endpoint,
          HashKV: messageJson(untyped(HashKVResponse), hash),
        })),
      ),
    table: () => ({ headings: ['Endpoint', 'Hash', 'Hash Revision'], rows }),
  };
}
