import type { AnyMethod, Call } from '@quorate/grpc-server';
import { accountOf } from '@quorate/grpc-server/etcd';
import { LeaseRevokeRequest, services } from '@quorate/protocol';
import type { Activity } from '../activity/activity.ts';
import { activityReport, pastReport } from '../activity/activity-report.ts';
import { type Api, ownMethod } from './own-method.ts';

/** Leases that one call revokes, so that it ends within a client's time limit, and how many of them at once. */
const revokedMax = 1024;
const revokedAtOnceMax = 64;

/** The service `quoratepb.Activity`. `name` is that of the member. */
export function activityMethods(api: Api, activity: Activity, name: string): AnyMethod[] {
  const { Status, RevokeEmptyLeases } = services['quoratepb.Activity'];
  const { member } = api.pipeline;
  const { turns } = member.state.store.sharing;

  /** Resolves with whether the lease was still there, and still empty. */
  const revoke = async (id: bigint, call: Call) => {
    if (!activity.leases.isEmpty(id)) return false;
    const request = LeaseRevokeRequest.create({ id });
    try {
      await api.backend.lease.revoke(request, LeaseRevokeRequest.encode(request), call);
      return true;
    } catch (error) {
      if (activity.leases.hasEnded(id)) return false;
      throw error;
    }
  };

  return [
    ownMethod(api, Status, async ({ request: { agoMs = 0, untilNow = false }, call }) => {
      const report =
        agoMs > 0 ? pastReport(activity, agoMs, untilNow) : await turns.run(accountOf(call), activityReport(activity));
      return { ...report, name };
    }),
    ownMethod(api, RevokeEmptyLeases, async ({ request, call }) => {
      const ids = await turns.run(accountOf(call), activity.leases.chosenBy(request, activity.clock.monotonicMs()));
      const chosen = request.dryRun ? [] : ids.slice(0, revokedMax);
      let leases = request.dryRun ? ids.length : 0;
      for (let at = 0; at < chosen.length; at += revokedAtOnceMax) {
        // A key may have been attached through another member.
        await member.linearizableBarrier();
        const revoked = await Promise.all(chosen.slice(at, at + revokedAtOnceMax).map((id) => revoke(id, call)));
        leases += revoked.filter(Boolean).length;
      }
      return { leases, more: !request.dryRun && ids.length > revokedMax };
    }),
  ];
}
