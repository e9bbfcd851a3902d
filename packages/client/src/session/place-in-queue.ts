import type { KeyValue } from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';
import { isEtcdError, LeaseLostError } from '../errors/etcd-error.ts';
import { invalidArgument } from '../errors/local-errors.ts';
import { type BytesLike, text, toBytes } from '../kv/bytes.ts';
import { compare } from '../kv/compare.ts';
import { type KeyRange, prefix } from '../kv/key-range.ts';
import { op } from '../kv/op.ts';
import type { Store } from '../store.ts';
import type { Session } from './session.ts';

/** Time limit for leaving the queue after the caller's own time limit has passed, in milliseconds. */
const leaveTimeoutMs = 5_000;

/** Calls wait until they can be sent, so that a restarting member does not cost the session its place in the queue. */
const patient = { connectTimeoutMs: Number.POSITIVE_INFINITY };

/** A place in the queue for a lock or an election: a key under the common name, attached to the session's lease. */
export interface QueuePosition {
  readonly key: Uint8Array;
  /** The revision at which the place was taken. Lower revisions come first. */
  readonly revision: number;
  /** Whether the place was taken by this call. Otherwise the session already had it. */
  readonly isFresh: boolean;
  /** The key at the head of the queue when the place was taken. */
  readonly first: KeyValue | undefined;
}

/** The range that contains a queue's keys. */
export function queueRange(name: Uint8Array): KeyRange {
  return prefix(Buffer.concat([name, Buffer.from('/')]));
}

/** Converts a name to bytes. Throws if it is empty, because its queue would contain every key that starts with `/`. */
export function queueName(name: BytesLike): Uint8Array {
  const bytes = toBytes(name, 'the name of a lock or an election');
  if (bytes.length === 0) throw invalidArgument('a lock or an election needs a name');
  return bytes;
}

/** Takes a place, or finds the one that the session already has. Idempotent. */
export async function takePlace(
  store: Store,
  name: Uint8Array,
  value: BytesLike,
  session: Session,
  options: CallOptions,
): Promise<QueuePosition> {
  const key = Buffer.concat([name, Buffer.from(`/${session.lease.id.toString(16)}`)]);
  const first = op.range(queueRange(name), { sortBy: 'createRevision', order: 'ascending', limit: 1 });
  const result = await store.kv
    .txn()
    .if(compare.missing(key))
    .do(op.put(key, value, { lease: session.lease }), first)
    .else(op.get(key), first)
    .commit({ ...options, idempotent: true })
    .catch((error: unknown) => {
      if (isEtcdError(error) && error.code === 'lease-not-found') {
        throw new LeaseLostError(session.lease.id, `${text(name)}: the session has expired`, error);
      }
      throw error;
    });
  if (result.succeeded) return { key, revision: result.revision, isFresh: true, first: result.responses[1].kvs[0] };
  const own = result.responses[0];
  return { key, revision: own?.createRevision ?? result.revision, isFresh: false, first: result.responses[1].kvs[0] };
}

/**
 * Leaves the queue, unless the session has already ended. Waits for a connection if there is none, because an abandoned
 * place would block the queue.
 */
export async function leavePlace(
  store: Store,
  place: Pick<QueuePosition, 'key' | 'revision'>,
  session: Session,
  options: CallOptions = {},
): Promise<void> {
  if (session.signal.aborted) return;
  await store.kv
    .txn()
    .if(compare.createRevision(place.key, '=', place.revision))
    .do(op.delete(place.key))
    .commit({ timeoutMs: leaveTimeoutMs, ...patient, ...options, idempotent: true });
}

/**
 * Waits until there is nobody ahead in the queue. Rejects if the session ends, the place is deleted, or the caller's
 * signal fires.
 */
export async function waitForTurn(
  store: Store,
  name: Uint8Array,
  place: QueuePosition,
  session: Session,
  options: WaitOptions,
): Promise<void> {
  let before = place.first !== undefined && place.first.createRevision < place.revision ? place.first : undefined;
  if (before === undefined) return;
  for (;;) {
    options.signal.throwIfAborted();
    // Wait only for the place directly ahead, so that each departure wakes one waiter and not all of them.
    const { kvs, revision } = await store.kv.range(queueRange(name), {
      maxCreateRevision: place.revision - 1,
      sortBy: 'createRevision',
      order: 'descending',
      limit: 1,
      keysOnly: true,
      ...patient,
      ...options,
    });
    before = kvs[0];
    if (before === undefined) break;
    await deleted(store, before.key, revision + 1, options);
  }
  const own = await store.kv.get(place.key, { ...patient, ...options });
  if (own?.createRevision !== place.revision) {
    throw new LeaseLostError(
      session.lease.id,
      `${text(name)}: the key in the queue was deleted, or its session has expired`,
    );
  }
}

/** Options for ending a wait early. */
export interface WaitOptions {
  readonly signal: AbortSignal;
}

async function deleted(store: Store, key: Uint8Array, startRevision: number, { signal }: WaitOptions): Promise<void> {
  for await (const event of store.watch(key, { startRevision, signal, skip: 'puts' })) {
    if (event.type === 'delete') return;
  }
  signal.throwIfAborted();
}

/**
 * Watches a place. Resolves with `true` when its key has been deleted, or with `false` when the watch is no longer
 * needed or cannot continue.
 */
export async function guardPlace(
  store: Store,
  { key, revision }: Pick<QueuePosition, 'key' | 'revision'>,
  signal: AbortSignal,
): Promise<boolean> {
  let startRevision = revision + 1;
  for (;;) {
    try {
      for await (const { type } of store.watch(key, { startRevision, skip: 'puts', signal })) {
        if (type === 'delete') return true;
      }
      return false;
    } catch (error) {
      if (!isEtcdError(error) || (error.code !== 'compacted' && error.code !== 'history-changed')) return false;
    }
    try {
      const now = await store.kv.range(key, { ...patient, signal });
      if (now.kvs[0]?.createRevision !== revision) return true;
      startRevision = now.revision + 1;
    } catch {
      return false;
    }
  }
}
