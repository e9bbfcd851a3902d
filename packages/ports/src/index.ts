export { assert, InvariantError } from './assert.ts';
export { type Clock, hostTimerMsMax, pause, type Timer } from './clock.ts';
export {
  type Disk,
  DiskError,
  type DiskErrorCode,
  type DiskFile,
  makeDurableDirectory,
  type OpenMode,
  parentOf,
  recoveryAdvice,
  type UrgentDisk,
} from './disk.ts';
export { exponentialBackoffMs } from './exponential-backoff.ts';
export { type FailpointName, type Failpoints, failpointNames } from './failpoints.ts';
export { exponentialBounds, Histogram, OutcomeHistograms } from './histogram.ts';
export { type Knob, knob, turnKnobs } from './knob.ts';
export { Listeners } from './listeners.ts';
export { type LogFields, type Logger, silentLogger } from './logger.ts';
export { listenToMarks, mark } from './mark.ts';
export { adopt, allocateOwned, free, isFreed, type OwnedBytes, ownedTotals } from './owned-bytes.ts';
export { Periodic } from './periodic.ts';
export type { Random } from './random.ts';
export { RepeatedWarning } from './repeated-warning.ts';
export { socketBufferBytesMax, transferMsMax } from './slowest-link.ts';
export { unlessAborted } from './unless-aborted.ts';
