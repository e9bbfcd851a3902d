import { crc32c } from '@quorate/crc32c';
import { expect, it } from 'vitest';
import { KeySet } from './key-set.ts';

it('knows each key from its first time on, however long it is and however many there are', () => {
  const long = [256 * 1024, 300_000, 300_001].map((length) => Buffer.alloc(length, 1));
  const short = Array.from({ length: 20_000 }, (_, number) => Buffer.from(`/registry/pods/${number}`));
  const keys = [Buffer.alloc(0), ...long, ...short];
  const set = new KeySet();
  expect(keys.filter((key) => set.add(key)).length).toBe(keys.length);
  expect(keys.filter((key) => set.add(key)).length).toBe(0);
});

it('tells keys with the same hash apart', () => {
  // Whatever ends with its own CRC has the same CRC.
  const keys = ['a', 'b', 'ab'].map((text) => {
    const key = Buffer.from(`${text}....`);
    key.writeUInt32LE(crc32c(Buffer.from(text)), text.length);
    return key;
  });
  expect(new Set(keys.map((key) => crc32c(key))).size).toBe(1);
  const set = new KeySet();
  expect([...keys, ...keys].map((key) => set.add(key))).toEqual([true, true, true, false, false, false]);
});

it('keeps its own copy of a key', () => {
  const set = new KeySet();
  const key = Buffer.from('a');
  set.add(key);
  key.fill('b');
  expect(set.add(Buffer.from('a'))).toBe(false);
});
