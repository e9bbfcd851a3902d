import { metadataOf } from '@quorate/kubernetes-objects';
import type { GuardedPut } from './running-cluster.ts';

/** Batches that are written at once. Each has at most 1 MiB. */
const batchesMax = 16;
/** No batch joins a group with this many keys, because an interruption takes effect only between groups. */
const enoughKeys = 64;

type Batch = readonly GuardedPut[];

/**
 * Groups consecutive batches that may be written in any order. A namespace ends its group, and an object is in a later
 * one than its owner, so that both exist before anything that needs them.
 */
export function* independentBatches(batches: Iterable<Batch>): Generator<readonly Batch[]> {
  let group: Batch[] = [];
  let uids = new Set<string>();
  let hasNamespace = false;
  for (const batch of batches) {
    const objects = batch.flatMap(({ value }) => metadataOf(value) ?? []);
    const waits = hasNamespace || objects.some(({ owners }) => owners.some(({ uid }) => uids.has(uid)));
    if (waits || group.length === batchesMax || group.flat().length >= enoughKeys) {
      yield group;
      group = [];
      uids = new Set();
      hasNamespace = false;
    }
    group.push(batch);
    for (const { uid, kind } of objects) {
      if (uid !== '') uids.add(uid);
      hasNamespace ||= kind === 'Namespace';
    }
  }
  if (group.length > 0) yield group;
}
