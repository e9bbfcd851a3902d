import { LeaseKeepAliveResponse, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { field, headerFields, leaseField, messagePrintout } from '../../printing/message-printout.ts';
import { type Printout, print } from '../../printing/print.ts';
import { pause } from '../../prompt/until-interrupted.ts';
import { hexLease } from '../../text/hex-bytes.ts';
import { headerBytes, headerJson } from './header-json.ts';
import { leaseArgument } from './lease.ts';

/** A lease is renewed after a third of its TTL. */
const renewalsPerTtl = 3;
const millisecondsPerSecond = 1000;

/** Pause before another attempt after a failed renewal. */
const retryMs = 200;

/** `lease keep-alive <leaseID>` */
export async function keepAlive(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const id = leaseArgument(args, 'lease keep-alive command needs lease ID as argument');
  using cluster = await Cluster.connect(context);
  const renew = async (timeoutMs: number) => {
    const { LeaseKeepAlive } = services['etcdserverpb.Lease'];
    const options = { timeoutMs, signal: io.interrupted, requireLeader: true };
    for await (const response of cluster.messages(LeaseKeepAlive, { id }, options)) return response;
    throw new CtlError(exitCode.badConnection, 'the server ended the stream without a response');
  };
  const first = await renew(flags.milliseconds('command-timeout'));
  if (flags.bool('once')) {
    if (first.ttl <= 0) throw new CtlError(exitCode.badConnection, 'etcdserver: requested lease not found');
    await print(context, keepAlivePrintout(first));
    return;
  }
  for (let reply: LeaseKeepAliveResponse | undefined = first; reply !== undefined && reply.ttl > 0;) {
    await print(context, keepAlivePrintout(reply));
    const lifeMs = reply.ttl * millisecondsPerSecond;
    const endsMs = performance.now() + lifeMs;
    await pause(io, lifeMs / renewalsPerTtl);
    // The member may be restarting, so try until the lease must have expired.
    for (reply = undefined; reply === undefined && performance.now() < endsMs;) {
      try {
        reply = await renew(Math.max(endsMs - performance.now(), 1));
      } catch (error) {
        if (!(error instanceof CtlError)) throw error;
        await pause(io, retryMs);
      }
    }
  }
  io.stdout.write(`lease ${hexLease(id)} expired or revoked.\n`);
}

function keepAlivePrintout(response: LeaseKeepAliveResponse): Printout {
  const { header, id, ttl } = response;
  return messagePrintout(LeaseKeepAliveResponse, response, {
    simple: (out) => out.line(`lease ${hexLease(id)} keepalived with TTL(${ttl})`),
    fields: (out) => {
      headerFields(out, header);
      leaseField(out, 'ID', id);
      field(out, 'TTL', ttl);
    },
    protobuf: () => headerBytes(header),
    json: () => ({ ...headerJson(header), ID: id, TTL: ttl }),
  });
}
