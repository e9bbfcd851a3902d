export { keyOf } from './history/record-reader.ts';
export { keyBytes, keyText } from './tree-index/key-text.ts';
