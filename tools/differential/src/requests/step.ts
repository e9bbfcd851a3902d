import {
  HashKVRequest,
  LeaseGrantRequest,
  LeaseLeasesRequest,
  LeaseRevokeRequest,
  LeaseTimeToLiveRequest,
  type MethodDescriptor,
  services,
  type WatchCreateRequest,
} from '@quorate/protocol';
import type { Chooser } from './chooser.ts';
import { drawLease, leases } from './keys.ts';
import type { KnownState } from './known-state.ts';
import { drawCompaction, drawDeleteRange, drawPut, drawRange } from './kv-requests.ts';
import { drawRevision } from './revisions.ts';
import { drawTxn } from './txn-request.ts';
import { drawFutureWatch, drawWatch } from './watch-request.ts';

/** A call with one request and one response. */
export interface Call {
  readonly kind: 'call';
  readonly method: MethodDescriptor;
  readonly request: object;
}

/** A single client action. */
export type Step =
  | Call
  | { readonly kind: 'keep-alive'; readonly lease: bigint }
  | { readonly kind: 'watch'; readonly stream: number; readonly request: WatchCreateRequest }
  | { readonly kind: 'cancel'; readonly stream: number; readonly watchId: bigint }
  /** Requests progress on every stream, which waits until all events have arrived. */
  | { readonly kind: 'progress' };

/**
 * The number of watch streams a client has. The last one is reserved for watches on future revisions, because it gets
 * no progress until those revisions exist.
 */
export const watchStreams = 4;
export const futureStream = watchStreams - 1;

/**
 * Makes a lease that lives longer than any run, so that none expires during one. Each lease has a different TTL, and
 * they are far enough apart that sorting by remaining time does not depend on a server's speed.
 */
function drawGrant(chooser: Chooser): LeaseGrantRequest {
  const id = drawLease(chooser);
  const ttl = 1_000 * (Number(id) + leases * chooser.below(6));
  return LeaseGrantRequest.create({ id, ttl: chooser.percent(4) ? leaseTtlMax + 1 : ttl });
}

/** The longest allowed TTL, in seconds. */
const leaseTtlMax = 9_000_000_000;

/**
 * Requests the hash up to a revision, but never up to the compacted one. While a compaction runs in the background,
 * that answer depends on whether it has finished, in etcd as well.
 */
function drawHashKv(chooser: Chooser, state: KnownState): HashKVRequest {
  const revision = drawRevision(chooser, state);
  return HashKVRequest.create({ revision: revision === state.compactedRevision ? 0 : revision });
}

const kv = services['etcdserverpb.KV'];
const lease = services['etcdserverpb.Lease'];
const call = (method: MethodDescriptor, request: object): Call => ({ kind: 'call', method, request });

const shapes: readonly (readonly [weight: number, draw: (chooser: Chooser, state: KnownState) => Step])[] = [
  [240, (chooser) => call(kv.Put, drawPut(chooser))],
  [240, (chooser, state) => call(kv.Range, drawRange(chooser, state))],
  [80, (chooser) => call(kv.DeleteRange, drawDeleteRange(chooser))],
  [220, (chooser, state) => call(kv.Txn, drawTxn(chooser, state))],
  [5, (chooser, state) => call(kv.Compact, drawCompaction(chooser, state))],
  [35, (chooser) => call(lease.LeaseGrant, drawGrant(chooser))],
  [15, (chooser) => call(lease.LeaseRevoke, LeaseRevokeRequest.create({ id: drawLease(chooser) }))],
  [
    20,
    (chooser) =>
      call(lease.LeaseTimeToLive, LeaseTimeToLiveRequest.create({ id: drawLease(chooser), keys: chooser.percent(60) })),
  ],
  [8, () => call(lease.LeaseLeases, LeaseLeasesRequest.create())],
  [15, (chooser) => ({ kind: 'keep-alive', lease: drawLease(chooser) })],
  [12, (chooser, state) => call(services['etcdserverpb.Maintenance'].HashKV, drawHashKv(chooser, state))],
  [
    26,
    (chooser, state) => ({ kind: 'watch', stream: chooser.below(futureStream), request: drawWatch(chooser, state) }),
  ],
  [4, (chooser, state) => ({ kind: 'watch', stream: futureStream, request: drawFutureWatch(chooser, state) })],
  [14, (chooser) => ({ kind: 'cancel', stream: chooser.below(watchStreams), watchId: BigInt(chooser.below(30)) })],
  [6, () => ({ kind: 'progress' })],
];

/** Picks the client's next action. */
export function drawStep(chooser: Chooser, state: KnownState): Step {
  return chooser.weighted(shapes)(chooser, state);
}
