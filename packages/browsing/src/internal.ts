export type { Encoding, FileEntry } from './keys-file/entry.ts';
export { droppedLeasesWarning, type ExchangeFormat, fileStart, hasLease, linesOf } from './keys-file/export-lines.ts';
export { type Comparison, leaseWarnings, planImport } from './keys-file/plan-import.ts';
export { readEntries } from './keys-file/read-entries.ts';
