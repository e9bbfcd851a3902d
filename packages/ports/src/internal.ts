export { keyText, visibleText } from './visible-text.ts';
