export { parseSize } from './parse-size.ts';
export { keyText, visibleText } from './visible-text.ts';
