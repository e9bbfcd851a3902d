export { finishedCompactionKey, readCompactMarks, scheduledCompactionKey } from './compaction-marks.ts';
export { exponentialBackoffMs } from './exponential-backoff.ts';
export { keyAfter } from './key-after.ts';
export { decodeText } from './wire/decode-text.ts';
