export { keyAfter } from './key-after.ts';
export { decodeText } from './wire/decode-text.ts';
