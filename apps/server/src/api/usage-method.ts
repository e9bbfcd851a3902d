import { type AnyMethod, RpcError, StatusCode } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import { isOpenEnd, prefixEnd, ResponseHeader, services } from '@quorate/protocol';
import type { MemberUsage } from '../usage/member-usage.ts';
import { statusOf } from './maintenance-backend.ts';
import { type Api, ownMethod } from './own-method.ts';

type Ranges = ReturnType<Member['state']['auth']['readableRanges']>;

/** The only method of the service `quoratepb.Usage`. It counts the keys that the caller may read. */
export function usageMethod(api: Api, usage: MemberUsage, quotaBytes: number): AnyMethod {
  const { member } = api.pipeline;
  return ownMethod(api, services['quoratepb.Usage'].Status, async ({ request, caller, call, account }) => {
    const { prefix, limit, separator, quotasOnly } = request;
    if (separator.length > 1) throw new RpcError(StatusCode.InvalidArgument, 'the separator must be a single byte');
    if (!quotasOnly) member.agreement.requireNotOutvoted();
    // The request's memory is not ours for longer than this turn.
    const query = { prefix: Uint8Array.from(prefix), limit, separator: separator[0] };
    const { dbSize, dbSizeInUse, dbSizeQuota } = statusOf(member, quotaBytes);
    const { auth, store } = member.state;
    const within = auth.readableRanges(caller);
    const counted = quotasOnly
      ? undefined
      : await usage.count({ ...query, within }, () => call.signal.aborted, account);
    return {
      ...counted,
      header: ResponseHeader.create({ revision: counted?.revision ?? store.revision }),
      compactRevision: Math.max(store.compactRevision, 0),
      dbSize,
      dbSizeInUse,
      dbSizeQuota,
      quotas: usage.quotas().filter((quota) => covers(within, quota.prefix)),
      isPartial: !covers(within, query.prefix),
    };
  });
}

/** Whether all keys with a prefix are in one of the ranges. */
function covers(ranges: Ranges, prefix: Uint8Array): boolean {
  const [first, last] = [prefix.length > 0 ? prefix : Uint8Array.of(0), prefixEnd(prefix)];
  const reaches = (end: Uint8Array | undefined) => !end || (!isOpenEnd(last) && Buffer.compare(last, end) <= 0);
  return ranges?.some(({ start, end }) => Buffer.compare(start, first) <= 0 && reaches(end)) ?? true;
}
