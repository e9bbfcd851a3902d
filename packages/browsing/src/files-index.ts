// Export and import. The console loads this entry when it is needed.

export type { Encoding, FileEntry } from './keys-file/entry.ts';
export { type ExchangeFormat, fileStart, linesOf } from './keys-file/export-lines.ts';
export { type Comparison, planImport, type WantedKey } from './keys-file/plan-import.ts';
export { readEntries } from './keys-file/read-entries.ts';
