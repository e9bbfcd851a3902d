import { expect, it } from 'vitest';
import { visibleText } from './visible-text.ts';

it.each([
  ['plain text, é, 漢字 and 🙂\n\tstay', 'plain text, é, 漢字 and 🙂\n\tstay'],
  ['\u001b]0;title\u0007\u001b[2J', '\\x1b]0;title\\x07\\x1b[2J'],
  ['one\rtwo\b\u007f\u009b31m', 'one\\x0dtwo\\x08\\x7f\\u{9b}31m'],
  [
    '\ufeffuser\u202egnp.exe\u200b\u2066\u2028\u{e0041}',
    '\\u{feff}user\\u{202e}gnp.exe\\u{200b}\\u{2066}\\u{2028}\\u{e0041}',
  ],
])('shows %j as %j', (text, shown) => {
  expect(visibleText(text)).toBe(shown);
  expect(visibleText(Buffer.from(text))).toBe(shown);
});

it('shows the bytes of binary data', () => {
  expect(visibleText(Uint8Array.of(0x41, 0x9b, 0xff, 0x0a, 0x00))).toBe('A\\x9b\\xff\n\\x00');
});

it.each(['c080', 'e09f80', 'eda080', 'f08f8080', 'f4908080', 'f5808080', 'e282', 'f09f99'])(
  'shows %s, which is not UTF-8, byte by byte',
  (hex) => {
    const bytes = Buffer.concat([Buffer.from('é'), Buffer.from(hex, 'hex'), Buffer.from('\u202e')]);
    expect(visibleText(bytes)).toBe(`é${hex.replace(/../g, '\\x$&')}\\u{202e}`);
  },
);
