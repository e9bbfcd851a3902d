import { readCompactMarks } from '@quorate/protocol/conventions';
import type { Pace } from '@quorate/scheduler';
import { keyOf } from '../history/record-reader.ts';
import type { HashKvResult } from '../result/results.ts';
import type { StoreState } from '../state/store-state.ts';
import { StoreError } from '../store-error.ts';
import { KvHasher } from './kv-hasher.ts';

/**
 * Hashes all records up to a revision. Writes and compactions may continue meanwhile. Revision 0 means the current one;
 * no record has a revision below 0.
 */
export async function hashKv(state: StoreState, pace: Pace, requested: number): Promise<HashKvResult> {
  const { compactRevision, revision: current } = state;
  if (requested > 0 && requested < compactRevision) throw new StoreError('compacted');
  if (requested > state.revision) throw new StoreError('future-revision');
  const revision = requested === 0 ? state.revision : requested;
  const isCompacting = (readCompactMarks(state.backend).finished ?? -1) < compactRevision;
  const release = state.pins.pin(revision);
  const releaseHistory = state.pins.pin(compactRevision);
  try {
    await pace.pause();
    const keepsAny = await pace.run(state.index.keepsAny(revision));
    if (keepsAny) releaseHistory();
    // If no key is left, etcd hashes all records that the file still has. Healthy members would then differ for as long
    // as a compaction takes, so this is the hash from after it.
    const keptAt = keepsAny ? revision : compactRevision;
    using transaction = await state.backend.beginRead();
    const { index: keys } = state;
    const isKept = (main: number, sub: number, kv: Uint8Array) => {
      const entry = keys.find(keyOf(state.checked(main, sub, kv)));
      return entry !== 0 && keys.entries.isKept(entry, main, sub, keptAt, false);
    };
    const hasher = new KvHasher({ compactRevision, revision, isKept: keepsAny || isCompacting ? isKept : undefined });
    for await (const leaves of transaction.scan('key')) {
      for (const leaf of leaves) {
        for (let index = 0; index < leaf.count; index++) hasher.add(leaf.key(index), leaf.value(index));
        if (pace.isOver) await pace.pause();
      }
    }
    return { hash: hasher.hash, compactRevision, hashRevision: revision, revision: current };
  } finally {
    releaseHistory();
    release();
  }
}
