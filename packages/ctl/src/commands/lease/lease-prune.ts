import { plural } from '@quorate/diagnosis';
import { services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster, chosenEndpoints } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode, isUnimplemented } from '../../ctl-error.ts';

const { RevokeEmptyLeases } = services['quoratepb.Activity'];

/** `lease prune <client>`. Each member knows only the leases that it has granted, so all are asked. */
export async function leasePrune(context: CommandContext): Promise<number> {
  const { args, flags, io } = context;
  const [client = ''] = args;
  if (client === '' || args.length > 1) throw badArguments('lease prune takes one address or user, as top shows it');
  const request = RevokeEmptyLeases.request.create({ client, dryRun: flags.bool('dry-run') });
  using cluster = await Cluster.connect(context);
  let [leases, hasFailed] = [0, false];
  for (const endpoint of await chosenEndpoints(cluster, true)) {
    try {
      for (let more = true; more;) {
        const response = await cluster.write(RevokeEmptyLeases, request, { endpoint });
        leases += response.leases;
        more = response.more;
      }
    } catch (error) {
      if (!(error instanceof CtlError) || io.interrupted.aborted) throw error;
      hasFailed = true;
      const reason = isUnimplemented(error) ? 'it does not know who holds leases' : error.message;
      io.stderr.write(`Failed to revoke the leases granted at ${endpoint} (${reason})\n`);
    }
  }
  io.stdout.write(`${plural(leases, 'lease')} without keys ${request.dryRun ? 'would be revoked' : 'revoked'}\n`);
  if (leases === 0 && !hasFailed) {
    const advice = 'Check the name: top --cluster shows who holds leases';
    io.stderr.write(`No member knows a client ${JSON.stringify(client)} with leases that have no keys. ${advice}\n`);
  }
  return hasFailed ? exitCode.error : exitCode.ok;
}
