// For the server and the command line. Nothing here is covered by the promise of compatibility.

export { verifyOneBranch } from './ancestry/other-branches.ts';
export { isSuspect, newestKnown, sizeOf, unsharedWith } from './catalog/catalog.ts';
export { removeTimeline } from './catalog/expired.ts';
export { chosenNoteName, isFormat1, shortIdOf, writerOfBase } from './catalog/names.ts';
export { reportDamage, requestBase, requestDefault } from './catalog/notes.ts';
export { branchOf } from './catalog/plan.ts';
export { isBefore, pointId } from './catalog/position.ts';
export { currentTimelines, lastPointOf, spansOf, unreachable, type Window, windowsOf } from './catalog/spans.ts';
export { zstd } from './object/compression.ts';
export { readKeyFile } from './object/read-key-file.ts';
export { type RecoveringCluster, RecoveryPlan } from './recover/recovery-plan.ts';
export { backedUpRevision } from './restore/backed-up-revision.ts';
export { currentClusters, storedWithinMs } from './restore/find-point.ts';
export { openPoint } from './restore/open-moment.ts';
export { hostOf, rivalTimelines } from './restore/rivals.ts';
