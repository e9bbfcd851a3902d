import { LeasedKeys, onlyReads, type TimerClock } from '@quorate/client-core';
import { unlessAborted } from '@quorate/ports';
import { RangeResponse } from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';
import { withinTimeLimit } from '../connection/time-limit.ts';
import { EtcdError, isEtcdError } from '../errors/etcd-error.ts';
import type { BytesLike } from '../kv/bytes.ts';
import { prefix } from '../kv/key-range.ts';
import { createKv } from '../kv/kv.ts';
import type { KvCalls } from '../kv/kv-calls.ts';
import { KeptLease } from '../lease/kept-lease.ts';
import { keySpace } from '../namespace/key-space.ts';
import { createSession, type Session, type SessionOptions } from '../session/session.ts';
import type { Store } from '../store.ts';
import { contextOf } from '../store-context.ts';
import type { Leasing } from './leasing.ts';

/** Maximum bytes of the values that a view keeps in memory. */
const heldBytesMax = 128 * 1024 * 1024;

/** Begins a leasing view on a store, which says under `start` what it holds. */
export function createLeasing(
  store: Store,
  calls: KvCalls,
  start: BytesLike,
  options: SessionOptions,
): Promise<Leasing> {
  const { clock } = contextOf(store);
  return withinTimeLimit(clock, 'starting to lease keys', options, (limited) => begin(store, calls, start, limited));
}

async function begin(store: Store, calls: KvCalls, start: BytesLike, options: SessionOptions): Promise<Leasing> {
  const { clock, closed } = contextOf(store);
  const owners = keySpace(start);
  const session = await createSession(store.leases, clock, options);
  const giveUp = () => void session.close().catch(() => undefined);
  const leased = new LeasedKeys<CallOptions>({
    owners,
    clock,
    closed,
    bytesMax: heldBytesMax,
    lease: () => (KeptLease.isAlive(session.lease) ? session.lease.id : undefined),
    range: (request, options) => calls.range(request, options),
    txn: (request, options) => calls.txn(request, options),
    repeatableTxn: (request, options) => calls.txn(request, { ...options, idempotent: true }),
    giveUp,
    failure,
  });
  session.signal.addEventListener('abort', () => leased.clear());
  await unlessAborted(listen(leased, store, start, session, giveUp), options.signal).catch((error: unknown) => {
    const reason =
      session.signal.aborted && isEtcdError(error) && error.code === 'aborted' ? session.signal.reason : error;
    giveUp();
    throw reason;
  });
  return {
    kv: createKv(leasingKv(calls, leased, clock)),
    get size() {
      return leased.size;
    },
    close: () => session.close(),
    [Symbol.asyncDispose]: () => session[Symbol.asyncDispose](),
  };
}

/** Follows the requests to release keys. Resolves once they arrive. */
async function listen(
  leased: LeasedKeys<CallOptions>,
  store: Store,
  start: BytesLike,
  { signal }: Session,
  giveUp: () => void,
): Promise<void> {
  const watcher = store.watch(prefix(start), { signal });
  watcher.on('put', ({ kv }) => leased.ownerPut(kv));
  watcher.on('delete', ({ key, revision }) => leased.ownerDeleted(key, revision));
  // Without the watch, no requests arrive, so no keys may be held.
  watcher.on('error', giveUp);
  await watcher.created;
}

/** Calls that answer reads of single keys from memory while they are held. */
function leasingKv(inner: KvCalls, leased: LeasedKeys<CallOptions>, clock: TimerClock): KvCalls {
  const { writes } = leased;
  /** A write waits for the owners of its keys. */
  const write = <Response>(options: CallOptions, send: (options: CallOptions) => Promise<Response>) =>
    withinTimeLimit(clock, 'a write of leased keys', options, send);
  return {
    range: async (request, options) => {
      const response = options.endpoint === undefined ? await leased.read(request, options) : undefined;
      // The caller gets views into a copy, which it may change.
      return response === undefined ? inner.range(request, options) : RangeResponse.decode(new Uint8Array(response));
    },
    rangeStream: (request, options) => inner.rangeStream(request, options),
    put: (request, options) => write(options, (limited) => writes.put(request, limited)),
    deleteRange: (request, options) => write(options, (limited) => writes.deleteRange(request, limited)),
    txn: (request, options) =>
      onlyReads(request) ? inner.txn(request, options) : write(options, (limited) => writes.txn(request, limited)),
    compact: (request, options) => inner.compact(request, options),
  };
}

function failure(code: 'conflict' | 'unknown', message: string): EtcdError {
  const isConflict = code === 'conflict';
  return new EtcdError(code, { message, grpcCode: isConflict ? 10 : 13, mayHaveExecuted: !isConflict });
}
