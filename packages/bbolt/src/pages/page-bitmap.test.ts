import { expect, it } from 'vitest';
import { PageBitmap } from './page-bitmap.ts';

it('finds the first run of every length within any bounds, also across words', () => {
  const text = `${'0110111'.repeat(9)}${'1'.repeat(70)}${'0'.repeat(58)}1${'1'.repeat(32)}0101`;
  const bitmap = new PageBitmap();
  for (const [id, bit] of [...text].entries()) if (bit === '1') bitmap.add(id);
  for (const span of [1, 2, 3, 4, 31, 32, 33, 34, 73, 74]) {
    const found = [];
    const expected = [];
    for (let from = 0; from < text.length; from++) {
      for (let to = from; to < text.length + 40; to += 3) {
        found.push(bitmap.findRun(span, from, to) ?? -1);
        expected.push(text.slice(0, to).indexOf('1'.repeat(span), from));
      }
    }
    expect(found.join()).toBe(expected.join());
  }
});
