import {
  LeaseGrantRequest,
  LeaseGrantResponse,
  LeaseLeasesRequest,
  LeaseLeasesResponse,
  LeaseRevokeRequest,
  LeaseRevokeResponse,
  LeaseTimeToLiveRequest,
  services,
} from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError } from '../../ctl-error.ts';
import { donePrintout, field, headerFields, leaseField, messagePrintout } from '../../printing/message-printout.ts';
import { print } from '../../printing/print.ts';
import { hexLease } from '../../text/hex-bytes.ts';
import { parseHexId } from '../../text/parse-hex-id.ts';
import { nearestSafe, parseInteger } from '../../text/parse-integer.ts';
import { headerBytes, headerJson } from './header-json.ts';
import { timeToLivePrintout } from './time-to-live-printout.ts';

const leases = services['etcdserverpb.Lease'];

/** `lease grant <ttl>` */
export async function grant(context: CommandContext): Promise<void> {
  const [text] = context.args;
  if (text === undefined || context.args.length > 1) throw badArguments('lease grant command needs TTL argument');
  const ttl = nearestSafe(parseInteger(text, 10, 'int64', (reason) => badArguments(`bad TTL (${reason})`)));
  using cluster = await Cluster.connect(context);
  const request = LeaseGrantRequest.create({ ttl });
  const response = await withPrefix('failed to grant lease', cluster.write(leases.LeaseGrant, request));
  await print(
    context,
    messagePrintout(LeaseGrantResponse, response, {
      simple: (out) => out.line(`lease ${hexLease(response.id)} granted with TTL(${response.ttl}s)`),
      fields: (out) => {
        headerFields(out, response.header);
        leaseField(out, 'ID', response.id);
        field(out, 'TTL', response.ttl);
      },
      protobuf: () => headerBytes(response.header),
      json: () => ({ ...headerJson(response.header), ID: response.id, TTL: response.ttl, Error: response.error }),
    }),
  );
}

/** `lease revoke <leaseID>` */
export async function revoke(context: CommandContext): Promise<void> {
  const id = leaseArgument(context.args, 'lease revoke command needs 1 argument');
  using cluster = await Cluster.connect(context);
  const request = LeaseRevokeRequest.create({ id });
  const response = await withPrefix('failed to revoke lease', cluster.write(leases.LeaseRevoke, request));
  await print(context, donePrintout(LeaseRevokeResponse, response, `lease ${hexLease(id)} revoked`));
}

/** `lease timetolive <leaseID>` */
export async function timeToLive(context: CommandContext): Promise<void> {
  const id = leaseArgument(context.args, 'lease timetolive command needs lease ID as argument');
  const keys = context.flags.bool('keys');
  using cluster = await Cluster.connect(context);
  const response = await cluster.read(leases.LeaseTimeToLive, LeaseTimeToLiveRequest.create({ id, keys }));
  await print(context, timeToLivePrintout(response, keys));
}

/** `lease list` */
export async function list(context: CommandContext): Promise<void> {
  using cluster = await Cluster.connect(context);
  const response = await cluster.read(leases.LeaseLeases, LeaseLeasesRequest.create());
  const ids = response.leases.map(({ id }) => id);
  await print(
    context,
    messagePrintout(LeaseLeasesResponse, response, {
      simple: (out) => {
        out.line(`found ${ids.length} leases`);
        for (const id of ids) out.line(hexLease(id));
      },
      fields: (out) => {
        headerFields(out, response.header);
        for (const id of ids) leaseField(out, 'ID', id);
      },
      protobuf: () => headerBytes(response.header),
      json: () => ({ ...headerJson(response.header), leases: ids.map((id) => ({ id })) }),
    }),
  );
}

/** Adds to an error which operation failed. */
async function withPrefix<T>(what: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (!(error instanceof CtlError)) throw error;
    throw new CtlError(error.exitCode, `${what} (${error.message})`, error.hint);
  }
}

/**
 * Returns the lease id, which must be the command's only argument.
 *
 * @param missing the error message if it is not
 * @throws {CtlError}
 */
export function leaseArgument(args: readonly string[], missing: string): bigint {
  const [text] = args;
  if (text === undefined || args.length > 1) throw badArguments(missing);
  return parseHexId(text, 'lease ID arg');
}
