import type { Random } from '@quorate/ports';
import { SeededRandom } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { RequestIds } from './request-ids.ts';

const beginningAt = (byte: number): Random => ({
  below: () => 0,
  bytes: (length) => new Uint8Array(length).fill(byte),
});

it('request ids contain the member and a counter that never overflows into it', () => {
  const ids = new RequestIds(0x12_3456n, beginningAt(0xff));
  expect([ids.idOf(ids.next()), ids.idOf(ids.next())]).toEqual([0x3456n << 48n, (0x3456n << 48n) | 1n]);
});

it('members with similar ids generate different request ids, also after a restart', () => {
  const random = new SeededRandom(1);
  const all = [1n, 0x1_0001n, 1n].flatMap((memberId) => {
    const ids = new RequestIds(memberId, random);
    return Array.from({ length: 1_000 }, () => ids.idOf(ids.next()));
  });
  expect(new Set(all).size).toBe(all.length);
});

it.each([0, 0x7f, 0xff])('request ids are recognised by their halves, starting from %d', (byte) => {
  const ids = new RequestIds(0xabcdn, beginningAt(byte));
  for (let i = 0; i < 600; i++) {
    const number = ids.next();
    const [low, high] = [ids.lowOf(number), ids.highOf(number)];
    expect((BigInt(high >>> 0) << 32n) | BigInt(low >>> 0)).toBe(ids.idOf(number));
    expect(ids.numberOf(low, high)).toBe(number);
  }
});

it('request ids of other members, and future ones, are not recognised', () => {
  const ids = new RequestIds(1n, beginningAt(1));
  const other = new RequestIds(2n, beginningAt(1));
  ids.next();
  const number = other.next();
  expect(ids.numberOf(other.lowOf(number), other.highOf(number))).toBe(0);
  expect(ids.numberOf(ids.lowOf(2), ids.highOf(2))).toBe(0);
  expect(ids.numberOf(0, 0)).toBe(0);
});
