import { countUsage, type TreeIndex } from '@quorate/mvcc-store/structures';
import { ResponseHeader, type UsageRequest, UsageResponse } from '@quorate/protocol';
import { allAtOnce } from '@quorate/scheduler';

/** Counts as a member does. Growth is unknown, because revisions have no time. */
export function usageOfIndex(index: TreeIndex, revision: number, request: UsageRequest): UsageResponse {
  const { prefix, limit, separator } = request;
  const counted = allAtOnce(countUsage(index, revision, { prefix, limit, separator: separator[0] }));
  return UsageResponse.create({ ...counted, header: ResponseHeader.create({ revision }) });
}
