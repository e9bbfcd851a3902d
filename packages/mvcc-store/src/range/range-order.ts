import { type KeyValue, type RangeRequest, SortOrder, SortTarget } from '@quorate/protocol';

/**
 * Whether the whole range must be read before the limit applies. As in etcd, that is the case for filters and for any
 * explicit order except ascending keys. With a sort target but no order, only the first keys up to the limit are read
 * and sorted.
 */
export function needsAll(request: RangeRequest): boolean {
  const isKeyOrder =
    request.sortOrder === SortOrder.None ||
    (request.sortTarget === SortTarget.Key && request.sortOrder === SortOrder.Ascend);
  return !isKeyOrder || hasFilters(request);
}

/** Whether the response has its keys in ascending order. */
export function isInKeyOrder({ sortTarget, sortOrder }: RangeRequest): boolean {
  return sortTarget === SortTarget.Key && sortOrder !== SortOrder.Descend;
}

/** Whether a large response is streamed. Sorted keys without values are not, because sorting holds all of them. */
export function isStreamable(request: RangeRequest): boolean {
  return isInKeyOrder(request) || !request.keysOnly;
}

/** Whether the response is anything other than the range's keys in order. */
export function isReordered(request: RangeRequest): boolean {
  return !isInKeyOrder(request) || hasFilters(request);
}

/** Whether the request filters by revision. */
export function hasFilters(request: RangeRequest): boolean {
  return (
    request.minModRevision !== 0 ||
    request.maxModRevision !== 0 ||
    request.minCreateRevision !== 0 ||
    request.maxCreateRevision !== 0
  );
}

/** Whether a version passes the filters. Bounds are inclusive; 0 means no bound. */
export function passes(
  { modRevision, createRevision }: Pick<KeyValue, 'modRevision' | 'createRevision'>,
  request: RangeRequest,
): boolean {
  return (
    (request.maxModRevision === 0 || modRevision <= request.maxModRevision) &&
    (request.minModRevision === 0 || modRevision >= request.minModRevision) &&
    (request.maxCreateRevision === 0 || createRevision <= request.maxCreateRevision) &&
    (request.minCreateRevision === 0 || createRevision >= request.minCreateRevision)
  );
}
