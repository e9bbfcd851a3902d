import type { KeyValue } from '@quorate/protocol';
import { keyId } from '../kv/bytes.ts';
import type { RangeResult } from '../kv/kv-options.ts';
import { queueRange, readPatiently } from '../session/place-in-queue.ts';
import type { Store } from '../store.ts';
import { isHistoryGone } from '../watch/seen-history.ts';
import type { ElectedLeader } from './election.ts';

/**
 * Yields the leader of an election, and again whenever the leader or its value changes. Ends when the signal fires or
 * the client closes.
 */
export async function* observeLeader(
  store: Store,
  name: Uint8Array,
  signal: AbortSignal | undefined,
): AsyncGenerator<ElectedLeader | undefined, void, undefined> {
  const range = queueRange(name);
  /** The last leader yielded: `undefined` means there was no leader, `null` that nothing was yielded yet. */
  let told: ElectedLeader | undefined | null = null;
  while (!signal?.aborted) {
    const read: Promise<RangeResult> =
      told === null ? store.kv.range(range, { signal }) : readPatiently(store, range, { signal });
    const current = await read.catch((error: unknown) => (signal?.aborted ? undefined : Promise.reject(error)));
    if (current === undefined) return;
    const { kvs, revision } = current;
    const candidates = new Map(kvs.map((kv) => [keyId(kv.key), kv]));
    const leader = leaderOf(candidates);
    if (hasChanged(told, leader)) yield leader;
    told = leader;
    try {
      for await (const { events } of store.watch(range, { startRevision: revision + 1, signal }).batches()) {
        // A watch that catches up gets several revisions at once, and each of them can have another leader.
        for (const ofRevision of Map.groupBy(events, (event) => event.revision).values()) {
          for (const event of ofRevision) {
            if (event.type === 'put') candidates.set(keyId(event.key), event.kv);
            else candidates.delete(keyId(event.key));
          }
          const now = leaderOf(candidates);
          if (hasChanged(told, now)) yield now;
          told = now;
          if (signal?.aborted) return;
        }
      }
      return;
    } catch (error) {
      // The history in between was compacted or is gone, so start again from the current state.
      if (!isHistoryGone(error)) throw error;
    }
  }
}

function leaderOf(candidates: ReadonlyMap<string, KeyValue>): ElectedLeader | undefined {
  let first: KeyValue | undefined;
  for (const kv of candidates.values()) if (first === undefined || kv.createRevision < first.createRevision) first = kv;
  return first && electedLeader(first);
}

function hasChanged(told: ElectedLeader | undefined | null, leader: ElectedLeader | undefined): boolean {
  if (told === null) return true;
  return told?.revision !== leader?.revision || told?.modRevision !== leader?.modRevision;
}

/** Describes a leader from the key of its candidacy. */
export function electedLeader({ key, value, createRevision, modRevision, lease }: KeyValue): ElectedLeader {
  return { key, value, revision: createRevision, modRevision, leaseId: lease };
}
