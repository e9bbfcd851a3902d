import { expect, it } from 'vitest';
import { memberCalled } from './find-member.ts';

const members = [
  { id: 0xa1n, name: 'db4', peerUrls: [] },
  { id: 0xdb4n, name: 'm2', peerUrls: [] },
  { id: 0xc3n, name: 'c3', peerUrls: [] },
  { id: 0xd4n, name: '', peerUrls: [] },
];

it.each([
  ['m2', 0xdb4n],
  ['00A1', 0xa1n],
  ['0db4', 0xdb4n],
  ['c3', 0xc3n],
  ['M2', undefined],
  ['', undefined],
])('%j stands for %s', (word, id) => {
  expect(memberCalled(word, members)?.id).toBe(id);
});

it('refuses the name of one member that is the id of another, and says how to name each', () => {
  expect(() => memberCalled('db4', members)).toThrow(
    expect.objectContaining({ hint: 'Give the ID instead: a1 or 0db4.' }),
  );
});
