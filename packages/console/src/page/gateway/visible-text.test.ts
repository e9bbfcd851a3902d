import { expect, it } from 'vitest';
import { utf8 } from './bytes.ts';
import { keyText, parseKeyText } from './visible-text.ts';

it('every key is displayed uniquely and can be typed as displayed', () => {
  const keys = [
    utf8('/registry/pods'),
    utf8('über/日本/🦊'),
    utf8('a\\x00'),
    utf8('a\0'),
    utf8('a\n\t'),
    utf8('user\u202egnp.exe'),
    utf8('zero\u200bwidth'),
    Uint8Array.of(0xff, 0xfe, 0x61),
    Uint8Array.of(0xc3),
    Uint8Array.of(0xe2, 0x82, 0x61),
  ];
  const texts = keys.map(keyText);
  expect(new Set(texts).size).toBe(keys.length);
  expect(texts.slice(2, 6)).toEqual(['a\\\\x00', 'a\\x00', 'a\\x0a\\x09', 'user\\u{202e}gnp.exe']);
  expect(texts.slice(7)).toEqual(['\\xff\\xfea', '\\xc3', '\\xe2\\x82a']);
  expect(texts.map(parseKeyText)).toEqual(keys);
});

it.each([
  ['a b', 'a b'],
  ['a b  ', 'a b\\x20\\x20'],
  [' a', '\\x20a'],
  [' ', '\\x20'],
  ['\u3000a\u00a0', '\\u{3000}a\\u{a0}'],
])('the spaces at the ends of %j show as %s', (key, shown) => {
  expect(keyText(utf8(key))).toBe(shown);
  expect(parseKeyText(shown)).toEqual(utf8(key));
});
