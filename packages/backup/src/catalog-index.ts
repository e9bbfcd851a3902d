// What a target contains, and the notes that commands leave there.

export { verifyOneBranch } from './ancestry/other-branches.ts';
export { readEnd } from './ancestry/own-timeline.ts';
export { isSuspect, newestKnown, sizeOf, unsharedWith } from './catalog/catalog.ts';
export { removeTimeline } from './catalog/expired.ts';
export { chosenNoteName, isFormat1, shortIdOf, writerOfBase } from './catalog/names.ts';
export { lastCheck, reportDamage, requestBase, requestDefault, storeCheck } from './catalog/notes.ts';
export { branchOf } from './catalog/plan.ts';
export { isBefore, pointId } from './catalog/position.ts';
export {
  currentTimelines,
  lastPointOf,
  spansOf,
  timeText,
  unreachable,
  type Window,
  windowsOf,
} from './catalog/spans.ts';
export { EntryBlocks, entryKind } from './object/entry.ts';
export { readKeyFile } from './object/read-key-file.ts';
export { backedUpRevision } from './restore/backed-up-revision.ts';
export { currentClusters, storedWithinMs } from './restore/find-point.ts';
export { hostOf, rivalTimelines } from './restore/rivals.ts';
