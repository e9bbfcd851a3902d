import type { ElectedLeader } from '@quorate/client';
import { losslessBytes } from '@quorate/go-text';
import { RangeRequest, RangeResponse, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { explainError } from '../../connection/explain-error.ts';
import { badArguments, CtlError } from '../../ctl-error.ts';
import { print } from '../../printing/print.ts';
import { rangePrintout } from '../kv/kv-printouts.ts';
import { closeTimeoutMs, untilEnd, withSession } from './held-session.ts';

/** Time after which a candidate that has died drops out of the election. */
const sessionTtlSeconds = 60;

const { Range } = services['etcdserverpb.KV'];

/** `elect <election-name> [proposal]`: runs as a candidate, or with `-l` reports who is elected. */
export async function elect(context: CommandContext): Promise<void> {
  const { args, flags } = context;
  const [name, proposal] = args;
  if (name === undefined || args.length > 2) {
    throw badArguments('elect takes one election name argument and an optional proposal argument');
  }
  const listens = flags.bool('listen');
  if (listens && proposal !== undefined) throw badArguments('proposal given but -l is set');
  if (!listens && proposal === undefined) throw badArguments('no proposal argument but -l not set');
  using cluster = await Cluster.connect(context);
  if (proposal === undefined) return await observe(context, cluster, name);
  await campaign(context, cluster, name, proposal);
}

/** Reports leaders until interrupted. Continues when a member is lost. */
async function observe(context: CommandContext, cluster: Cluster, name: string): Promise<void> {
  const signal = context.io.interrupted;
  const client = await cluster.client();
  try {
    for await (const leader of client.election(losslessBytes(name)).observe({ signal })) {
      if (leader !== undefined) await print(context, rangePrintout(await proclaimed(cluster, leader)));
    }
  } catch (error) {
    if (!signal.aborted) throw explainError(error, context);
  }
}

/** The leader's key as of its last proclamation, or its current state if that revision has been compacted. */
async function proclaimed(cluster: Cluster, { key, modRevision }: ElectedLeader): Promise<RangeResponse> {
  const read = (revision: number) => cluster.read(Range, RangeRequest.create({ key, revision }));
  const { header, kvs } = await read(modRevision).catch((error: unknown) => {
    if (error instanceof CtlError && error.message.includes('has been compacted')) return read(0);
    throw error;
  });
  return RangeResponse.create({ header, kvs });
}

async function campaign(context: CommandContext, cluster: Cluster, name: string, proposal: string): Promise<void> {
  const { io } = context;
  const client = await cluster.client();
  await withSession(context, client, sessionTtlSeconds, async (session) => {
    const office = await client
      .election(losslessBytes(name))
      .campaign(losslessBytes(proposal), { session, signal: io.interrupted });
    await print(context, rangePrintout(await cluster.read(Range, RangeRequest.create({ key: office.key }))));
    await untilEnd(office.signal, io.interrupted, 'elect: session expired');
    await office.resign({ timeoutMs: closeTimeoutMs }).catch(() => undefined);
  });
}
