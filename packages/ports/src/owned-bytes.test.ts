import { expect, it } from 'vitest';
import { InvariantError } from './assert.ts';
import { adopt, allocateOwned, free, isFreed } from './owned-bytes.ts';

it('a view of freed bytes shows nothing, and cannot be copied or sliced', () => {
  const bytes = allocateOwned(10_000);
  const view = bytes.fill(7).subarray(10, 20);
  expect(isFreed(view)).toBe(false);
  free(bytes);
  allocateOwned(10_000).fill(8);
  expect([isFreed(view), view.length, view[0]]).toEqual([true, 0, undefined]);
  expect(() => new Uint8Array(10).set(view)).toThrow(TypeError);
  expect(() => view.subarray(1)).toThrow(TypeError);
  expect(isFreed(new Uint8Array(0))).toBe(false);
});

it('bytes are freed once', () => {
  const bytes = allocateOwned(1);
  free(bytes);
  expect(() => free(bytes)).toThrow(InvariantError);
});

it('a chunk is adopted only if it is all of its buffer', () => {
  const chunk = new Uint8Array(100);
  expect(adopt(chunk)).toBe(chunk);
  expect(adopt(chunk.subarray(1))).toBeUndefined();
  expect(adopt(Buffer.from('from the pool'))).toBeUndefined();
});
