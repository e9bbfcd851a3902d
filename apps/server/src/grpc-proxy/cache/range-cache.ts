import { type KeyRange, overlap, type Timer, type TimerClock, writtenRanges } from '@quorate/client-core';
import type { Call } from '@quorate/grpc-server';
import { RangeRequest, type RequestOp, services } from '@quorate/protocol';
import { headerOf } from '../cluster-view.ts';
import { credentialsOf } from '../watch/client-watches.ts';
import type { FollowedWatch, Follower } from '../watch/follower.ts';
import type { SharedWatches } from '../watch/shared-watches.ts';

const { Put, DeleteRange, Txn } = services['etcdserverpb.KV'];

/** The same number as in etcd's proxy. */
const responsesMax = 2_048;

/** Longer requests and answers are not cached, because they would displace many others. */
const requestBytesMax = 1_024;
const responseBytesMax = 64 * 1_024;

/**
 * Maximum age of a response in milliseconds. When authentication is switched on, callers without a token may lose their
 * permission to read, and the watch does not report this.
 */
const ageMsMax = 10_000;

/** No key is empty. */
const ofRanges = '';

/**
 * Caches the responses to repeated serializable reads. A response is kept as long as a watch reports no change to its
 * range, no matter who writes. Callers with a token are not served from the cache, because the members must check what
 * they may read.
 */
export class RangeCache {
  readonly #hub: SharedWatches;
  bytesMax: number;
  #bytes = 0;
  readonly #responses = new Map<string, CachedResponse>();
  /** The IDs of the responses, by `groupOf` their keys, so that a put need not look at all of them. */
  readonly #groups = new Map<string, Set<string>>();
  /** Requests that arrived once. Only a second one makes it worthwhile to watch the range and keep the response. */
  readonly #seen = new Set<string>();
  hits = 0;
  misses = 0;

  /** @param bytesMax of the requests and answers that are kept */
  constructor(hub: SharedWatches, bytesMax: number) {
    this.#hub = hub;
    this.bytesMax = bytesMax;
  }

  get size(): number {
    return this.#responses.size;
  }

  /** Answers a request from the cache, or else by calling `ask`. */
  async respond(raw: Uint8Array, call: Call, ask: () => Promise<Uint8Array>): Promise<Uint8Array> {
    if (raw.length > requestBytesMax || credentialsOf(call).length > 0) return ask();
    const request = RangeRequest.decode(raw);
    if (!request.serializable || request.revision !== 0) return ask();
    const id = Buffer.from(raw).toString('latin1');
    const known = this.#responses.get(id);
    if (known?.isCurrent) {
      this.hits++;
      return known.bytes;
    }
    this.misses++;
    const response = await ask();
    if (known === undefined || this.#responses.get(id) !== known) this.#keep(id, request, response);
    return response;
  }

  /**
   * Drops the responses that a write through this proxy has changed, so that its client does not read the old value
   * before the watch reports the change.
   */
  written(path: string, request: Uint8Array): void {
    for (const range of this.size === 0 ? [] : writtenRanges(stepOf(path, request))) {
      const group = groupOf(range);
      const groups = group === ofRanges ? this.#groups.keys() : [group, ofRanges];
      for (const each of groups) {
        for (const id of this.#groups.get(each) ?? []) {
          if (overlap(range, (this.#responses.get(id) as CachedResponse).keys)) this.#forget(id);
        }
      }
    }
  }

  clear(): void {
    for (const id of [...this.#responses.keys()]) this.#forget(id);
  }

  #keep(id: string, { key, rangeEnd }: RangeRequest, response: Uint8Array): void {
    if (response.length > responseBytesMax) return;
    if (!this.#seen.delete(id)) {
      this.#seen.add(id);
      if (this.#seen.size > responsesMax) this.#seen.delete(oldest(this.#seen));
      return;
    }
    // A concurrent read may have kept its response meanwhile.
    this.#forget(id);
    // Both are views of the larger buffers that the connections received, so the cache keeps copies.
    const keys = { key: Uint8Array.from(key), rangeEnd: Uint8Array.from(rangeEnd) };
    const cached = new CachedResponse(this.#hub, keys, Uint8Array.from(response), () => {
      if (this.#responses.get(id) === cached) this.#forget(id);
    });
    this.#responses.set(id, cached);
    const group = groupOf(keys);
    this.#groups.set(group, (this.#groups.get(group) ?? new Set<string>()).add(id));
    this.#bytes += bytesOf(id, cached);
    while (this.#responses.size > responsesMax || this.#bytes > this.bytesMax) this.#forget(oldest(this.#responses));
    if (this.#responses.get(id) !== cached) return;
    this.#hub.join(cached);
    cached.watch?.askProgress();
  }

  #forget(id: string): void {
    const response = this.#responses.get(id);
    this.#responses.delete(id);
    if (response === undefined) return;
    const group = groupOf(response.keys);
    const ids = this.#groups.get(group);
    if (ids?.delete(id) && ids.size === 0) this.#groups.delete(group);
    this.#bytes -= bytesOf(id, response);
    response.expiry.cancel();
    this.#hub.leave(response);
  }
}

/** Returns a write as a step of a transaction. */
function stepOf(path: string, request: Uint8Array): RequestOp {
  if (path === Put.path) return { request: { case: 'requestPut', value: Put.request.decode(request) } };
  if (path === Txn.path) return txnStep(request);
  return { request: { case: 'requestDeleteRange', value: DeleteRange.request.decode(request) } };
}

/** etcd takes transactions that are nested more deeply than we decode. One of those may have changed any key. */
function txnStep(request: Uint8Array): RequestOp {
  try {
    return { request: { case: 'requestTxn', value: Txn.request.decode(request) } };
  } catch {
    const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
    return { request: { case: 'requestDeleteRange', value: DeleteRange.request.create(all) } };
  }
}

/** A single key as text. All longer ranges share one group. */
function groupOf({ key, rangeEnd }: KeyRange): string {
  return rangeEnd.length > 0 ? ofRanges : Buffer.from(key).toString('latin1');
}

function bytesOf(id: string, { bytes }: CachedResponse): number {
  return id.length + bytes.length;
}

function oldest(ids: Iterable<string> | Map<string, unknown>): string {
  const [id = ''] = ids instanceof Map ? ids.keys() : ids;
  return id;
}

/** A response that follows the events of its range, and is dropped at the first one. */
class CachedResponse implements Follower {
  readonly keys: KeyRange;
  readonly bytes: Uint8Array;
  readonly range: Follower['range'];
  readonly credentials = [];
  readonly isOpen = true;
  /** Ends the watch of a response that nobody asks for any more. */
  readonly expiry: Timer;
  readonly #end: () => void;
  readonly #clock: TimerClock;
  readonly #sinceMs: number;
  next: number;
  watch: FollowedWatch | undefined;
  /** Whether a member has confirmed that nothing has changed since the response. */
  #isConfirmed = false;

  constructor(hub: SharedWatches, keys: KeyRange, bytes: Uint8Array, end: () => void) {
    this.keys = keys;
    this.bytes = bytes;
    this.#end = end;
    this.#clock = hub.upstream.runtime.clock;
    this.#sinceMs = this.#clock.monotonicMs();
    this.expiry = this.#clock.setTimer(ageMsMax, end, false);
    this.range = { ...hub.enter(keys), withoutPuts: false, withoutDeletes: false, prevKv: false };
    this.next = (headerOf(bytes)?.revision ?? 0) + 1;
  }

  get isCurrent(): boolean {
    if (this.#clock.monotonicMs() - this.#sinceMs > ageMsMax) this.#end();
    else if (!this.#isConfirmed) this.watch?.askProgress();
    else return true;
    return false;
  }

  events(): void {
    this.#end();
  }

  progressed(): void {
    this.#isConfirmed = true;
  }

  compacted(): void {
    this.#end();
  }

  refused(): void {
    this.#end();
  }

  interrupted(): void {
    this.#end();
  }
}
