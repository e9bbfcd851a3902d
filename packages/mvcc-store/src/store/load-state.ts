import { knob, silentLogger } from '@quorate/ports';
import { readCompactMarks } from '@quorate/protocol/conventions';
import type { Pace, Slices, Turns } from '@quorate/scheduler';
import { Compactor } from '../compaction/compactor.ts';
import { checkRevision, type RestoredKeys } from '../restore/restored-keys.ts';
import { StoreState } from '../state/store-state.ts';
import type { TreeIndex } from '../tree-index/tree-index.ts';
import { PrefixMeters } from '../usage/prefix-meters.ts';
import type { CountingStoreCounters } from './store-counters.ts';
import {
  compactionBatchMaxDefault,
  compactionPauseMsDefault,
  type JointSwitch,
  noLeases,
  type StoreOptions,
  valueCacheBytesMaxDefault,
} from './store-options.ts';

/** Keys that are attached to their leases in one slice. They take about a millisecond. */
const attachedPerSlice = knob('attachedPerSlice', 300, 1);

/**
 * Builds the index of a database whose records have been read, with the meters that `options` asks for, and attaches
 * its keys to their leases.
 */
export async function loadIndex(
  options: StoreOptions,
  restored: RestoredKeys,
  pace: Pace,
  leases: JointSwitch['leases'] = options.leases ?? noLeases,
): Promise<TreeIndex> {
  checkRevision(restored.revision);
  const index = await restored.buildIndex(pace);
  if (options.meteredPrefixes?.length) await pace.run(PrefixMeters.attach(index, options.meteredPrefixes));
  await pace.run(attachKeys(options, restored, leases));
  return index;
}

function* attachKeys(
  { logger = silentLogger }: StoreOptions,
  restored: RestoredKeys,
  leases: JointSwitch['leases'],
): Slices<void> {
  let count = 0;
  for (const [key, lease] of restored.leasedKeys()) {
    if (leases.has(lease)) leases.attach(lease, key);
    else logger.error('a key belongs to a lease that does not exist', { key, lease });
    if (++count % attachedPerSlice.max === 0) yield;
  }
}

/** Builds the state of the database in `options`, and resumes its compaction. */
export function loadState(
  options: StoreOptions,
  turns: Turns,
  counters: CountingStoreCounters,
  restored: RestoredKeys,
  index: TreeIndex,
): [StoreState, Compactor] {
  const { backend, clock, failpoints, logger = silentLogger } = options;
  const state = new StoreState(backend, index, options.valueCacheBytesMax ?? valueCacheBytesMaxDefault);
  const { scheduled = -1, finished = -1 } = readCompactMarks(backend);
  state.compactRevision = finished;
  state.gaplessFrom = restored.gaplessFrom;
  state.recordSum = restored.recordSum;
  state.recordCounts = restored.recordCounts;
  state.recordCounts.forgetBefore(finished);
  // The revision must not go backwards, even if a compaction removed the newest record because it was a tombstone.
  state.revision = Math.max(restored.revision, finished, scheduled);
  checkRevision(state.revision);
  const batchMax = options.compactionBatchMax ?? compactionBatchMaxDefault;
  const pauseMs = options.compactionPauseMs ?? compactionPauseMsDefault;
  const compactor = new Compactor(state, { clock, turns, logger, failpoints, counters, batchMax, pauseMs });
  if (scheduled > finished) {
    logger.info('resume scheduled compaction', { compactRevision: scheduled });
    compactor.schedule(scheduled).catch(() => {});
  }
  return [state, compactor];
}
