import { isRpcError, RpcError, StatusCode } from '@quorate/grpc-server';
import { type MethodDescriptor, type PutRequest, services, type TxnRequest } from '@quorate/protocol';
import { type ForwardedCaller, meaningOf } from '../../upstream/upstream.ts';
import type { LeaseSpace } from './lease-space.ts';

const { Put, Txn } = services['etcdserverpb.KV'];
const { LeaseGrant, LeaseRevoke, LeaseKeepAlive, LeaseTimeToLive, LeaseLeases } = services['etcdserverpb.Lease'];
const { Lock } = services['v3lockpb.Lock'];
const { Campaign, Proclaim } = services['v3electionpb.Election'];

/** Even with a million leases, only one random id in 70,000 is taken. */
const grantsMax = 3;

type Send = (request: Uint8Array) => Promise<Uint8Array>;

/** Confines a client's request to the leases of a namespace, has it sent, and returns the response for the client. */
export type LeaseRule = (request: Uint8Array, caller: ForwardedCaller, send: Send) => Promise<Uint8Array>;

/** Rules for the methods that grant, use or list leases, by path. */
export function leaseRules(leases: LeaseSpace): ReadonlyMap<string, LeaseRule> {
  return new Map([
    [LeaseGrant.path, (raw, _caller, send) => grant(leases, raw, send)],
    [LeaseLeases.path, async (raw, _caller, send) => ownOnly(leases, await send(raw))],
    about(leases, LeaseRevoke),
    about(leases, LeaseKeepAlive),
    about(leases, LeaseTimeToLive),
    // A key of ours on another's lease would show when that ends, and with users on, keep its owner from renewing it.
    attaching(leases, Put, (put) => [put]),
    attaching(leases, Txn, putsOf),
    attaching(leases, Lock, (lock) => [lock]),
    attaching(leases, Campaign, (campaign) => [campaign]),
    attaching(leases, Proclaim, ({ leader }) => (leader ? [leader] : [])),
  ]);
}

async function grant(leases: LeaseSpace, raw: Uint8Array, send: Send): Promise<Uint8Array> {
  const request = LeaseGrant.request.decode(raw);
  if (leases.has(request.id)) return send(raw);
  if (request.id !== 0n) {
    const message = 'a proxy with --namespace chooses the IDs of leases: ask for the ID 0, and use the one you get';
    throw new RpcError(StatusCode.InvalidArgument, message);
  }
  for (let attempt = 1; ; attempt++) {
    try {
      return await send(LeaseGrant.request.encode({ ...request, id: leases.nextId() }));
    } catch (error) {
      if (!isRpcError(error) || meaningOf(error) !== 'lease-exists' || attempt === grantsMax) throw error;
      leases.skip();
    }
  }
}

function ownOnly(leases: LeaseSpace, reply: Uint8Array): Uint8Array {
  const response = LeaseLeases.response.decode(reply);
  return LeaseLeases.response.encode({ ...response, leases: response.leases.filter(({ id }) => leases.has(id)) });
}

/** A method that asks about one lease. Its response may repeat the id. */
function about<Request extends { id: bigint }, Response>(
  leases: LeaseSpace,
  method: MethodDescriptor<Request, Response>,
): [string, LeaseRule] {
  const rule: LeaseRule = async (raw, caller, send) => {
    const request = method.request.decode(raw);
    const id = await leases.enter(request.id, caller);
    if (id === request.id) return send(raw);
    const response = method.response.decode(await send(method.request.encode({ ...request, id })));
    return method.response.encode({ ...response, id: request.id });
  };
  return [method.path, rule];
}

/** A method that attaches keys to the leases in some parts of its request. */
function attaching<Request>(
  leases: LeaseSpace,
  method: Pick<MethodDescriptor<Request, unknown>, 'path' | 'request'>,
  partsOf: (request: Request) => readonly { lease: bigint }[],
): [string, LeaseRule] {
  const rule: LeaseRule = async (raw, caller, send) => {
    const request = method.request.decode(raw);
    const parts = partsOf(request).filter(({ lease }) => lease !== 0n && !leases.has(lease));
    const entered = new Map<bigint, bigint>();
    for (const part of parts) {
      const id = entered.get(part.lease) ?? (await leases.enter(part.lease, caller));
      entered.set(part.lease, id);
      part.lease = id;
    }
    return send(parts.length === 0 ? raw : method.request.encode(request));
  };
  return [method.path, rule];
}

function putsOf({ success, failure }: TxnRequest): PutRequest[] {
  return [...success, ...failure].flatMap(({ request }) => {
    if (request?.case === 'requestTxn') return putsOf(request.value);
    return request?.case === 'requestPut' ? [request.value] : [];
  });
}
