export { keyOf } from './history/record-reader.ts';
export { largeAnswerInSlices } from './result/encode-response.ts';
export { IndexBuilder } from './tree-index/index-builder.ts';
export { keyBytes, keyText } from './tree-index/key-text.ts';
export type { TreeIndex } from './tree-index/tree-index.ts';
export { countUsage } from './usage/count-usage.ts';
export { recordOverheadBytes } from './usage/stored-bytes.ts';
