import type { SeededRandom } from '@quorate/ports/simulated';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';

/** The least time between two failures, in milliseconds. The member can start again meanwhile. */
const restMs = 2_500;

/**
 * Lets an entry fail after it has changed the database, right behind a write that takes several turns. What has waited
 * for that write goes on just then, and must not store the failed entry. Returns a function that ends this.
 */
export function failEntries({ onEvent, clock }: SimulatedCluster, random: SeededRandom): () => void {
  let nextMs = 0;
  onEvent.push(({ life }, event) => {
    if (event !== 'a write takes another turn' || !life?.member || clock.monotonicMs() < nextMs) return;
    const { backend, consistentIndex } = life.member.state;
    const indexBehind = consistentIndex.index + 2;
    if (!backend.unfinishedChange || life.member.status().committedIndex < indexBehind) return;
    nextMs = clock.monotonicMs() + restMs;
    life.failingIndex = indexBehind;
    // These turns take no simulated time, so the timer of a commit is hardly ever due in them.
    if (!random.oneIn(4)) backend.forceCommit().catch(() => {});
  });
  return () => {
    nextMs = Number.POSITIVE_INFINITY;
  };
}
