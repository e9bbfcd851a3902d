import type { LeaseBackend } from '@quorate/grpc-server';
import { knob } from '@quorate/ports';
import { LeaseGrantResponse, LeaseTimeToLiveResponse, ResponseHeader, services } from '@quorate/protocol';
import type { Slices } from '@quorate/scheduler';
import type { Activity } from '../activity/activity.ts';
import { isAdministrator, requireReadable } from '../auth/authorize.ts';
import type { Pipeline } from './pipeline.ts';

const { LeaseGrant, LeaseRevoke, LeaseKeepAlive, LeaseTimeToLive, LeaseLeases } = services['etcdserverpb.Lease'];

/** Ids chosen by the server are positive as signed 64-bit integers. */
const positiveIdMask = (1n << 63n) - 1n;

/** Leases that are listed in about a millisecond. */
const sliceLength = knob('leaseStatusesPerSlice', 10_000, 1);

/** A member's leases: granted and revoked through the log, renewed on the leader. */
export function createLeaseBackend(pipeline: Pipeline, activity?: Activity): LeaseBackend {
  const { member } = pipeline;
  const grant = pipeline.operation(LeaseGrant, async ({ request: asked, caller, call }) => {
    const request = {
      id: asked.id || member.nextRequestId() & positiveIdMask,
      ttl: Math.max(asked.ttl, member.state.lessor.minTtlSeconds),
    };
    const raw = LeaseGrant.request.encode(request);
    const { id, ttl, revision } = await member.propose('leaseGrant', request, raw, caller, call);
    activity?.addLease(call, id);
    return LeaseGrantResponse.create({ header: ResponseHeader.create({ revision }), id, ttl });
  });
  const revoke = pipeline.operation(LeaseRevoke, async ({ request, caller, call }) => {
    const { revision } = await member.propose(
      'leaseRevoke',
      request,
      LeaseRevoke.request.encode(request),
      caller,
      call,
    );
    return { header: ResponseHeader.create({ revision }) };
  });
  const renew = pipeline.operation(
    LeaseKeepAlive,
    ({ request: { id } }) => member.leases.renewAtOnce(id) ?? member.leases.renew(id).then((ttl) => ttl ?? 0),
  );
  const leases = pipeline.operation(LeaseLeases, async ({ caller, call }) => {
    member.agreement.requireNotOutvoted();
    const header = ResponseHeader.create({ revision: member.state.store.revision });
    const ids = await member.state.lessor.leases(() => call.cancelled);
    await requireReadable(member, caller, ids);
    return { header, leases: await member.state.store.sharing.reads.run(() => statusesOf(ids)) };
  });
  return {
    grant: (request, _raw, call) => grant(request, call),
    revoke: (request, _raw, call) => revoke(request, call),
    renew: (id, call) => renew({ id }, call),
    leases: (call) => leases({}, call),
    timeToLive: pipeline.operation(LeaseTimeToLive, async ({ request: { id, keys }, caller, call }) => {
      const rules = member.state.auth.revision;
      const seesAll = keys && isAdministrator(member, caller);
      const { revision, lease } = await member.leases.timeToLive(id, keys, () => call.cancelled, seesAll);
      const header = ResponseHeader.create({ revision });
      if (!lease) return LeaseTimeToLiveResponse.create({ header, id, ttl: -1 });
      // The leader's response may include keys that this member does not have yet. Under new rules, the pipeline asks
      // again.
      if (keys && rules === member.state.auth.revision) await requireReadable(member, caller, lease.keys);
      const { remainingTtl: ttl, grantedTtl, encodedKeys } = lease;
      return { header, id, ttl, grantedTtl, keys: [...lease.keys], ...(encodedKeys && { encodedKeys }) };
    }),
  };
}

function* statusesOf(ids: readonly bigint[]): Slices<{ id: bigint }[]> {
  const statuses: { id: bigint }[] = [];
  for (const id of ids) if (statuses.push({ id }) % sliceLength.max === 0) yield;
  return statuses;
}
