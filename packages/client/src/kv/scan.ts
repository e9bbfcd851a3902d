import { isTransient } from '@quorate/client-core';
import { type KeyValue, type RangeRequest, type RangeResponse, SortOrder, SortTarget } from '@quorate/protocol';
import { keyAfter } from '@quorate/protocol/conventions';
import { callOptionsIn } from '../connection/call-options.ts';
import { isEtcdError } from '../errors/etcd-error.ts';
import { invalidArgument } from '../errors/local-errors.ts';
import { refuseUnknown } from '../known-options.ts';
import { type KeyRange, type KeySelector, toKeyRange } from './key-range.ts';
import type { KvCalls } from './kv-calls.ts';
import type { RangeResult, ScanOptions } from './kv-options.ts';
import { rangeRequest } from './requests.ts';
import { headerOf } from './results.ts';

/** Keys per page. With values of a few kilobytes, a page stays within a few megabytes. */
const pageSizeDefault = 1_000;

/** Calls to servers that do not support RangeStream, so that it is tried only once. */
const withoutStream = new WeakSet<KvCalls>();

/**
 * Reads a range in pages, all at the revision of the first. The first page is a request of its own, which fixes the
 * revision. The rest comes through RangeStream if the server supports it, otherwise page by page. Both resume after the
 * last key if interrupted.
 */
export async function* scanPages(
  calls: KvCalls,
  selector: KeySelector,
  options: ScanOptions,
): AsyncGenerator<RangeResult, void, undefined> {
  refuseUnknown('a scan', options, 'scan');
  const { pageSize = pageSizeDefault, limit = 0, ...rest } = options;
  const range = toKeyRange(selector);
  let remaining = limit > 0 ? limit : Number.POSITIVE_INFINITY;
  const nextPage = (left: KeyRange, revision: number | undefined) =>
    calls.range(
      rangeRequest(left, { ...rest, revision, limit: Math.min(pageSize, remaining) }),
      callOptionsIn(options),
    );

  const first = await nextPage(range, options.revision);
  const header = headerOf(first);
  // To a server, 0 and below mean the latest revision, which would be another one for each page.
  const revision = options.revision !== undefined && options.revision > 0 ? options.revision : header.revision;
  const { count } = first;
  let last: Uint8Array | undefined;
  let more = true;
  const take = (kvs: readonly KeyValue[], serverHasMore: boolean): RangeResult => {
    remaining -= kvs.length;
    last = kvs.at(-1)?.key ?? last;
    more = serverHasMore && remaining > 0;
    return { revision, kvs, more, count, header };
  };

  const firstPage = take(first.kvs, first.more);
  if (more && !isInKeyOrder(rangeRequest(range, rest))) {
    throw invalidArgument('a scan of several pages is in ascending order of keys; use range() to sort');
  }
  yield firstPage;
  let seen = first.kvs.length;
  while (more && last !== undefined) {
    if (!filtersByRevision(options) && !withoutStream.has(calls)) {
      const limitLeft = Number.isFinite(remaining) ? remaining : 0;
      const streamOptions = { ...rest, revision, limit: limitLeft };
      for await (const { kvs } of streamOnce(calls, after(last, range), streamOptions)) {
        seen += kvs.length;
        if (kvs.length > 0) yield take(kvs, seen < count);
      }
    }
    if (!more) return;
    const page = await nextPage(after(last, range), revision);
    seen += page.kvs.length;
    if (page.kvs.length === 0) return;
    yield take(page.kvs, page.more);
  }
}

/** The keys of the pages, one by one. */
export async function* scanKeys(pages: AsyncIterable<RangeResult>): AsyncGenerator<KeyValue, void, undefined> {
  for await (const page of pages) yield* page.kvs;
}

/**
 * Reads one stream. Ends early, without an error, if the stream is interrupted or the server does not support the RPC.
 */
async function* streamOnce(
  calls: KvCalls,
  range: KeyRange,
  options: ScanOptions,
): AsyncGenerator<RangeResponse, void, undefined> {
  try {
    for await (const { rangeResponse } of calls.rangeStream(rangeRequest(range, options), callOptionsIn(options))) {
      if (rangeResponse !== undefined) yield rangeResponse;
    }
  } catch (error) {
    if (isEtcdError(error) && error.code === 'unimplemented') withoutStream.add(calls);
    else if (!isEtcdError(error) || !isTransient(error.code)) throw error;
  }
}

/** Callers without TypeScript can ask for another order, in which a page does not follow the key before it. */
function isInKeyOrder({ sortTarget, sortOrder }: RangeRequest): boolean {
  return sortTarget === SortTarget.Key && sortOrder !== SortOrder.Descend;
}

function filtersByRevision({
  minModRevision,
  maxModRevision,
  minCreateRevision,
  maxCreateRevision,
}: ScanOptions): boolean {
  return [minModRevision, maxModRevision, minCreateRevision, maxCreateRevision].some((bound) => (bound ?? 0) !== 0);
}

/** The part of a range after a key. */
function after(key: Uint8Array, range: KeyRange): KeyRange {
  return { key: keyAfter(key), rangeEnd: range.rangeEnd };
}
