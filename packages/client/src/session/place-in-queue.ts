import type { KeyValue } from '@quorate/protocol';
import { backOff, untilAnswered } from '../connection/until-answered.ts';
import { isEtcdError, LeaseLostError } from '../errors/etcd-error.ts';
import { invalidArgument } from '../errors/local-errors.ts';
import { type BytesLike, text, toBytes } from '../kv/bytes.ts';
import { type KeyRange, type KeySelector, prefix } from '../kv/key-range.ts';
import { type RangeOptions, type RangeResult, withCurrentRevision } from '../kv/kv-options.ts';
import type { Store } from '../store.ts';
import { contextOf } from '../store-context.ts';
import { isHistoryGone } from '../watch/seen-history.ts';
import type { Session } from './session.ts';

/** A place in the queue for a lock or an election: a key under the common name, attached to the session's lease. */
export interface QueuePosition {
  readonly key: Uint8Array;
  /** The revision at which the place was taken. Lower revisions come first. */
  readonly revision: number;
  /** The key's last change, as far as it is known. */
  modRevision: number;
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

/**
 * Waits until there is nobody ahead in the queue. Rejects if the session ends, the place is deleted, or the caller's
 * signal fires.
 */
export async function waitForTurn(
  store: Store,
  name: Uint8Array,
  place: QueuePosition,
  session: Session,
  signal: AbortSignal,
): Promise<void> {
  const ahead = {
    maxCreateRevision: place.revision - 1,
    sortBy: 'createRevision',
    order: 'descending',
    limit: 1,
    keysOnly: true,
    signal,
  } as const;
  for (;;) {
    // Wait only for the place directly ahead, so that each departure wakes one waiter and not all of them.
    const { kvs, revision } = await readPatiently(store, queueRange(name), ahead);
    if (kvs[0] === undefined) break;
    await deleted(store, kvs[0].key, revision, signal).catch((error: unknown) => {
      if (!isHistoryGone(error)) throw error;
    });
  }
  const [own] = (await readPatiently(store, place.key, { signal })).kvs;
  if (own?.createRevision !== place.revision) {
    throw new LeaseLostError(
      session.lease.id,
      `${text(name)}: the key in the queue was deleted, or its session has expired`,
    );
  }
}

/** Reads through an outage, so that it does not cost the session its place in the queue. */
export function readPatiently(store: Store, selector: KeySelector, options: RangeOptions): Promise<RangeResult> {
  return untilAnswered(contextOf(store), options.signal, () => store.kv.range(selector, options));
}

/**
 * Resolves with `true` when the key is deleted, or with `false` when the signal fires or the client closes.
 *
 * @param startRevision one at which the key exists. From the next one, a compaction in an older etcd could drop the
 *   deletion without failing the watch.
 */
async function deleted(store: Store, key: Uint8Array, startRevision: number, signal: AbortSignal): Promise<boolean> {
  for await (const { type } of store.watch(key, { startRevision, signal, skip: 'puts' })) {
    if (type === 'delete') return true;
  }
  return false;
}

/**
 * Watches a key that was written at a revision. Resolves with `true` when it has been deleted, or with `false` when the
 * watch is no longer needed or not permitted.
 */
export async function guardPlace(
  store: Store,
  { key, revision }: Pick<QueuePosition, 'key' | 'revision'>,
  signal: AbortSignal,
): Promise<boolean> {
  const context = contextOf(store);
  for (let failures = 0; !signal.aborted && !context.closed.aborted;) {
    try {
      if (failures === 0) return await deleted(store, key, revision, signal);
      const now = await store.kv.range(key, { ...withCurrentRevision, signal });
      const [kv] = now.kvs;
      if (kv === undefined || kv.createRevision > revision || kv.modRevision < revision) return true;
      return await deleted(store, key, now.revision, signal);
    } catch (error) {
      if (isEtcdError(error) && error.code === 'permission-denied') break;
      failures = isHistoryGone(error) ? 1 : failures + 1;
      await backOff(context, failures, signal);
    }
  }
  return false;
}
