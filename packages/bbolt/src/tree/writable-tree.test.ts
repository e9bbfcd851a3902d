import { turnKnobs } from '@quorate/ports';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Database } from '../database.ts';
import { Page } from '../pages/page.ts';
import { problemsOf } from '../testdata/problems-of.ts';

// So that transactions have full leaves both with and without a place in the file.
beforeEach(() => turnKnobs((name) => (name === 'unplacedPages' ? 1 : undefined)));
afterEach(() => turnKnobs());

const keyOf = (number: number) => Buffer.from(String(number).padStart(6, '0'));

it('leaves filled by ascending keys can still be read and changed before the commit', async () => {
  const change = fc.record({
    kind: fc.constantFrom('put', 'delete', 'read', 'walk'),
    at: fc.nat(299),
    bytes: fc.nat(300),
  });
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(40), change), { maxLength: 40 }), async (steps) => {
      const database = Database.inMemory({ pageSize: 1024 });
      const expected = new Map<string, string>();
      const write = database.beginWrite();
      const bucket = write.createBucketIfMissing('b');
      const put = (key: Buffer, value: Buffer) => {
        bucket.put(key, value);
        expected.set(key.toString(), value.toString('hex'));
      };
      let next = 0;
      for (const [count, { kind, at, bytes }] of steps) {
        for (let added = 0; added < count; added++) put(keyOf(next++), Buffer.alloc(bytes, next));
        const key = keyOf(at);
        const text = expected.get(key.toString());
        if (kind === 'put') put(key, Buffer.alloc(bytes, 1));
        else if (kind === 'delete') expect(bucket.delete(key)).toBe(expected.delete(key.toString()));
        else if (kind === 'read') expect(hex(bucket.get(key))).toBe(text);
        else expect(contents(bucket)).toEqual([...expected].sort());
      }
      await write.commit();
      const read = database.beginRead();
      expect(contents(read.bucket('b') as typeof bucket)).toEqual([...expected].sort());
      read.close();
      expect(await problemsOf(database)).toEqual([]);
    }),
  );
});

it('a large transaction leaves little to its commit, and takes no pages for good if it is rolled back', async () => {
  const database = Database.inMemory({ pageSize: 1024 });
  const fill = () => {
    const write = database.beginWrite();
    const bucket = write.createBucketIfMissing('b');
    for (let at = 0; at < 5_000; at++) bucket.put(keyOf(at), Buffer.alloc(100));
    return write;
  };
  const first = fill();
  using place = vi.spyOn(Page.prototype, 'place');
  await first.commit();
  expect(place.mock.calls.length).toBeLessThan(20);
  const emptying = database.beginWrite();
  emptying.deleteBucket('b');
  await emptying.commit();
  const second = fill();
  expect(await problemsOf(database)).toEqual([]);
  second.rollback();
  expect(await problemsOf(database)).toEqual([]);
});

function contents(bucket: { forEach(visit: (key: Uint8Array, value: Uint8Array | undefined) => void): void }) {
  const found: [string, string | undefined][] = [];
  bucket.forEach((key, value) => {
    found.push([Buffer.from(key).toString(), hex(value)]);
  });
  return found;
}

function hex(bytes: Uint8Array | undefined): string | undefined {
  return bytes === undefined ? undefined : Buffer.from(bytes).toString('hex');
}
