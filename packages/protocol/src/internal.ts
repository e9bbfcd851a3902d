export { decodeText } from './wire/decode-text.ts';
