export { parseSize } from './parse-size.ts';
export { checkUrl, type MemberUrl, portMax, readUrl, serverNameOf, withValidBrackets } from './read-url.ts';
export { shellCommand, shellWord } from './shell-word.ts';
export { socketBufferBytesMax, transferMsMax } from './slowest-link.ts';
export { keyText, losslessText, visibleText } from './visible-text.ts';
