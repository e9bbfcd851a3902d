export { parseSize } from './parse-size.ts';
export { keyText, losslessText, visibleText } from './visible-text.ts';
