import { MoveLeaderRequest, MoveLeaderResponse, services } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError } from '../../ctl-error.ts';
import { messagePrintout } from '../../printing/message-printout.ts';
import { print } from '../../printing/print.ts';
import { findMember } from './find-member.ts';

const maintenance = services['etcdserverpb.Maintenance'];

/** `move-leader <member>` */
export async function moveLeader(context: CommandContext): Promise<void> {
  const [word, ...more] = context.args;
  if (word === undefined || more.length > 0) throw badArguments('move-leader command needs 1 argument');
  using cluster = await Cluster.connect(context);
  const { id: target, name } = await findMember(context, cluster, word, String);
  const { endpoint, id } = await findLeader(context, cluster);
  const request = MoveLeaderRequest.create({ targetId: target });
  const response = await cluster.write(maintenance.MoveLeader, request, { endpoint }).catch(async (error) => {
    const isLate = error instanceof CtlError && /deadline exceeded|timed out/.test(error.message);
    const status = isLate ? await cluster.read(maintenance.Status, {}, { endpoint }).catch(() => undefined) : undefined;
    if (status?.leader !== id) throw error;
    const hint = `${name || hexId(target)} has not taken over, and ${endpoint} still leads. That member is down, cut off or far behind: see \`doctor\`.`;
    throw new CtlError(error.exitCode, error.message, hint);
  });
  await print(
    context,
    messagePrintout(MoveLeaderResponse, response, {
      simple: (out) => out.line(`Leadership transferred from ${hexId(id)} to ${hexId(target)}`),
    }),
  );
}

/** Asks all endpoints at once, so that one that is down holds up nothing. */
async function findLeader({ io }: CommandContext, cluster: Cluster): Promise<{ endpoint: string; id: bigint }> {
  const found = new AbortController();
  const signal = AbortSignal.any([io.interrupted, found.signal]);
  const ask = async (endpoint: string) => {
    const { header, leader } = await cluster.read(maintenance.Status, {}, { endpoint, signal });
    return leader === header?.memberId ? { endpoint, id: leader } : Promise.reject();
  };
  try {
    return await Promise.any([...new Set(cluster.endpoints)].map(ask));
  } catch (error) {
    const hint = 'See `endpoint status --cluster` for the leader.';
    const failure = (error as AggregateError).errors.find(Boolean);
    throw failure ?? badArguments(`no leader endpoint given at [${cluster.endpoints.join(' ')}]`, hint);
  } finally {
    found.abort();
  }
}
