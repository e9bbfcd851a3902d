import { AuthError } from '@quorate/auth';
import { type AnyMethod, type EtcdBackend, fillHeader, RpcError, StatusCode, unary } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import { isOpenEnd, prefixEnd, ResponseHeader, services, UsageResponse } from '@quorate/protocol';
import type { CallIdentity } from '../compose/backend/call-identity.ts';
import type { MemberUsage } from './member-usage.ts';

type Ranges = ReturnType<Member['state']['auth']['readableRanges']>;

/** The only method of the service `quoratepb.Usage`. */
export function usageMethod(
  usage: MemberUsage,
  member: Member,
  backend: EtcdBackend,
  identity: CallIdentity,
): AnyMethod {
  return unary(services['quoratepb.Usage'].Status, async ({ prefix, limit, separator, quotasOnly }, _raw, call) => {
    if (separator.length > 1) throw new RpcError(StatusCode.InvalidArgument, 'the separator must be a single byte');
    // The request's memory is not ours for longer than this turn.
    const query = { prefix: Uint8Array.from(prefix), limit, separator: separator[0] };
    // This also puts the call in the audit log.
    const { dbSize, dbSizeInUse, dbSizeQuota } = await backend.maintenance.status(call);
    const caller = await identity.of(call);
    const { auth, store } = member.state;
    const within = auth.readableRanges(caller);
    const isAbandoned = () => call.signal.aborted;
    const counted = quotasOnly ? undefined : await usage.count({ ...query, within }, isAbandoned, call.peer.account);
    member.admission.permissions.requireCurrent(caller);
    // Authentication may have been enabled meanwhile, which does not raise its revision.
    if (within === undefined && auth.readableRanges(caller) !== undefined) throw new AuthError('old-revision');
    const response = UsageResponse.create({
      ...counted,
      header: ResponseHeader.create({ revision: counted?.revision ?? store.revision }),
      compactRevision: Math.max(store.compactRevision, 0),
      dbSize,
      dbSizeInUse,
      dbSizeQuota,
      quotas: usage.quotas().filter((quota) => covers(within, quota.prefix)),
      isPartial: !covers(within, query.prefix),
    });
    return fillHeader(backend.member, response);
  });
}

/** Whether all keys with a prefix are in one of the ranges. */
function covers(ranges: Ranges, prefix: Uint8Array): boolean {
  const [first, last] = [prefix.length > 0 ? prefix : Uint8Array.of(0), prefixEnd(prefix)];
  const reaches = (end: Uint8Array | undefined) => !end || (!isOpenEnd(last) && Buffer.compare(last, end) <= 0);
  return ranges?.some(({ start, end }) => Buffer.compare(start, first) <= 0 && reaches(end)) ?? true;
}
