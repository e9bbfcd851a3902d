// Reading pages without a transaction, also those of a damaged file.

export { DamagedFile, type Entry, endOfKeys, type Piece } from './damaged-file.ts';
export { bucketNameText } from './format/keys.ts';
export { Page, type PageReference } from './pages/page.ts';
export { peekAtDatabase } from './storage/open-store.ts';
export type { TreeRoot } from './tree/tree.ts';
export { StreamedLeaves } from './walk/streamed-leaves.ts';
