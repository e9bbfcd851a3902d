export type { Encoding, FileEntry } from './keys-file/entry.ts';
export { type ExchangeFormat, fileStart, linesOf } from './keys-file/export-lines.ts';
export { readEntries } from './keys-file/read-entries.ts';
