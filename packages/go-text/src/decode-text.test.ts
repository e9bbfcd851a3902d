import { expect, it } from 'vitest';
import { decodeText } from './decode-text.ts';

it('reads files as Linux and Windows write them', () => {
  const text = 'name: größe';
  expect(decodeText(Buffer.from(text))).toBe(text);
  expect(decodeText(Buffer.from(`\ufeff${text}`))).toBe(text);
  expect(decodeText(Buffer.from(`\ufeff${text}`, 'utf16le'))).toBe(text);
  expect(decodeText(Buffer.from(`\ufeff${text}`, 'utf16le').swap16())).toBe(text);
});
