import { type AnyMethod, accountOf, type Call, type EtcdBackend, fillHeader, unary } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import { LeaseRevokeRequest, services } from '@quorate/protocol';
import type { AuditLog } from '../audit/audit-log.ts';
import { Auditor } from '../audit/audited-backend.ts';
import type { CallIdentity } from '../compose/backend/call-identity.ts';
import type { Activity } from './activity.ts';
import { activityReport, pastReport } from './activity-report.ts';

/** Leases that one call revokes, so that it ends within a client's time limit, and how many of them at once. */
const revokedMax = 1024;
const revokedAtOnceMax = 64;

interface ActivityMethodOptions {
  readonly name: string;
  readonly member: Member;
  readonly backend: EtcdBackend;
  readonly identity: CallIdentity;
  readonly auditLog: AuditLog | undefined;
}

/** The service `quoratepb.Activity`. It names all users and keys, so it needs the role root. */
export function activityMethods(activity: Activity, options: ActivityMethodOptions): AnyMethod[] {
  const { name, member, backend, identity, auditLog } = options;
  const { Status, RevokeEmptyLeases } = services['quoratepb.Activity'];
  const auditor = auditLog && new Auditor((call) => identity.of(call), auditLog);
  const asRoot = <Response>(call: Call, request: object, work: () => Promise<Response>) => {
    const serve = async () => {
      member.admission.permissions.requireAdministrator(await identity.of(call));
      return await work();
    };
    return auditor?.follow(call, request, serve) ?? serve();
  };
  const { turns } = member.state.store.sharing;

  /** Resolves with whether the lease was still there, and still empty. */
  const revoke = async (id: bigint, call: Call) => {
    if (!activity.leases.isEmpty(id)) return false;
    const request = LeaseRevokeRequest.create({ id });
    try {
      await backend.lease.revoke(request, LeaseRevokeRequest.encode(request), call);
      return true;
    } catch (error) {
      if (activity.leases.hasEnded(id)) return false;
      throw error;
    }
  };

  return [
    unary(Status, (request, _raw, call) =>
      asRoot(call, request, async () => {
        const { agoMs = 0, untilNow = false } = request;
        const report =
          agoMs > 0
            ? pastReport(activity, agoMs, untilNow)
            : await turns.run(accountOf(call), activityReport(activity));
        return fillHeader(backend.member, Status.response.create({ ...report, name }));
      }),
    ),
    unary(RevokeEmptyLeases, (request, _raw, call) =>
      asRoot(call, request, async () => {
        const ids = await turns.run(accountOf(call), activity.leases.chosenBy(request, activity.clock.monotonicMs()));
        const chosen = request.dryRun ? [] : ids.slice(0, revokedMax);
        let leases = request.dryRun ? ids.length : 0;
        for (let at = 0; at < chosen.length; at += revokedAtOnceMax) {
          // A key may have been attached through another member.
          await member.linearizableBarrier();
          const revoked = await Promise.all(chosen.slice(at, at + revokedAtOnceMax).map((id) => revoke(id, call)));
          leases += revoked.filter(Boolean).length;
        }
        const more = !request.dryRun && ids.length > revokedMax;
        return fillHeader(backend.member, RevokeEmptyLeases.response.create({ leases, more }));
      }),
    ),
  ];
}
