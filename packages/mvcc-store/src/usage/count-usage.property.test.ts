import { largeValueSizes } from '@quorate/ports/simulated';
import { DeleteRangeRequest, type KeyUsage, KeyValue, PutRequest, prefixEnd } from '@quorate/protocol';
import { isTombstoneKey, mainOf, prefixLength } from '@quorate/protocol/conventions';
import { expect, it } from 'vitest';
import type { Store } from '../store/store.ts';
import { bytes, openTestStore, printedSeed, settle, text, written } from '../testdata/test-store.ts';

const rounds = process.env.QUORATE_CASES === 'many' ? 200 : 6;

const parts = ['/registry/', 'pods/', 'a.io/', 'a', 'b/', '/', '\xff', 'x'.repeat(130)];
const metered = ['/', '/registry/', 'a', '\xff'];

type Counts = Pick<KeyUsage, 'keys' | 'liveBytes' | 'historyBytes' | 'versions' | 'growthBytes'>;

/** Counts by key from the records in the database, without the index. */
function countRecords(store: Store, growthSince: number): Map<string, Counts> {
  const byKey = new Map<string, Counts>();
  store.visitHistory(0, (recordKey, kv) => {
    const key = text(KeyValue.decode(kv).key);
    const before = byKey.get(key);
    const isDeletion = isTombstoneKey(recordKey);
    if (isDeletion && before === undefined) return true;
    const size = 16 + recordKey.length + kv.length;
    byKey.set(key, {
      keys: isDeletion ? 0 : 1,
      liveBytes: isDeletion ? 0 : size,
      historyBytes: (before ? before.historyBytes + before.liveBytes : 0) + (isDeletion ? size : 0),
      versions: (before?.versions ?? 0) + 1,
      growthBytes: (before?.growthBytes ?? 0) + (mainOf(recordKey) > growthSince ? size : 0),
    });
    return true;
  });
  return byKey;
}

function sum(counted: readonly (readonly [string, Counts])[]): Counts {
  const total = { keys: 0, liveBytes: 0, historyBytes: 0, versions: 0, growthBytes: 0 };
  for (const [, counts] of counted) {
    for (const field of Object.keys(total) as (keyof Counts)[]) total[field] += counts[field];
  }
  return total;
}

const sizeOf = ({ liveBytes, historyBytes }: Counts) => liveBytes + historyBytes;
const descending = (sizes: number[]) => sizes.filter((size) => size > 0).sort((a, b) => b - a);

function expectLevel(usage: KeyUsage, keys: readonly [string, Counts][], limits: readonly number[]): void {
  expect(usage).toMatchObject(sum(keys));
  const [limit, ...below] = limits;
  if (limit === undefined) return;
  const name = text(usage.name);
  const groups = Map.groupBy(
    keys,
    ([key]) => key.slice(0, prefixLength(bytes(key), 0, key.length, name.length)) || name,
  );
  if (groups.size === 1) groups.delete(name);
  expect(usage.prefixCount).toBe(groups.size);
  const sizes = descending([...groups.values()].map((group) => sizeOf(sum(group))));
  expect(usage.prefixes.map(sizeOf).slice(0, limit)).toEqual(sizes.slice(0, limit));
  const extra = Math.ceil(limit / 4);
  const mostKeys = (all: readonly Counts[]) => descending(all.map((each) => each.keys)).slice(0, extra);
  expect(mostKeys(usage.prefixes)).toEqual(mostKeys([...groups.values()].map(sum)));
  expect(usage.prefixes.length).toBeLessThanOrEqual(limit + extra + 1);
  expect(usage.prefixCount - usage.prefixes.length).not.toBe(1);
  for (const each of usage.prefixes) {
    expectLevel(each, groups.get(text(each.name)) ?? [], text(each.name) === name ? [] : below);
  }
}

it('agrees with the records after random writes, compactions, restarts and snapshots', async () => {
  const { random } = printedSeed('usage');
  const largeBytes = largeValueSizes(random, 100);
  const randomKey = () => Array.from({ length: 1 + random.below(4) }, () => parts[random.below(parts.length)]).join('');
  for (let round = 0; round < rounds; round++) {
    const options = { meteredPrefixes: metered.map(bytes) };
    let test = await openTestStore(options);
    const known = Array.from({ length: 40 }, randomKey);
    for (let step = 0; step < 300; step++) {
      const { store, clock } = test;
      const key = bytes(known[random.below(known.length)] as string);
      const dice = random.below(100);
      if (dice < 70) store.put(PutRequest.create({ key, value: new Uint8Array(largeBytes() ?? random.below(300)) }));
      else if (dice < 82) written(store.deleteRangeSliced(DeleteRangeRequest.create({ key })));
      else if (dice < 85)
        written(store.deleteRangeSliced(DeleteRangeRequest.create({ key, rangeEnd: prefixEnd(key) })));
      else if (dice < 90) {
        const revision = store.revision - random.below(2) * random.below(20);
        if (revision > Math.max(store.compactRevision, 0)) await settle(clock, store.compact(revision).done);
      } else if (dice < 92) test = await test.reopen();
      else if (dice < 93) {
        const behind = await openTestStore({ ...options, clock });
        behind.store.put(PutRequest.create({ key }));
        await settle(clock, store.close());
        await settle(clock, behind.store.restore(store.backend));
        test = { ...test, store: behind.store };
      } else {
        const growthSince = Math.max(store.compactRevision, store.revision - random.below(30));
        const all = [...countRecords(store, growthSince)];
        const under = (prefix: string) => all.filter(([each]) => each.startsWith(prefix));
        expect(store.meteredBytes).toEqual(metered.map((prefix) => sizeOf(sum(under(prefix)))));

        const prefix = text(key).slice(0, random.below(2) * random.below(12));
        const [start = '', end = ''] = random.below(3) > 0 ? ['', '\xff'.repeat(9)] : [randomKey(), randomKey()].sort();
        const limit = 1 + random.below(8);
        const query = { prefix: bytes(prefix), within: [{ start: bytes(start), end: bytes(end) }], limit, growthSince };
        const usage = await settle(clock, Promise.resolve(store.usage(query)));
        const keys = under(prefix).filter(([each]) => each >= start && each < end);
        expectLevel(usage.total, keys, [limit, 3]);
        const top = (field: keyof Counts) => descending(keys.map(([, counts]) => counts[field])).slice(0, limit);
        expect(usage.largestKeys.map(({ liveBytes }) => liveBytes)).toEqual(top('liveBytes'));
        expect(usage.rewrittenKeys.map(({ historyBytes }) => historyBytes)).toEqual(top('historyBytes'));
        for (const each of [...usage.largestKeys, ...usage.rewrittenKeys]) {
          expect(each).toMatchObject(new Map(keys).get(text(each.name)) as Counts);
        }
      }
    }
  }
});

it('lists a small prefix that has the most keys, and never leaves out just one', async () => {
  const { store } = await openTestStore();
  const put = (key: string, size = 0) => store.put(PutRequest.create({ key: bytes(key), value: new Uint8Array(size) }));
  for (const [at, name] of [...'abcde'].entries()) put(`${name}/x`, 9000 - 1000 * at);
  for (let number = 0; number < 10; number++) put(`many/${number}`);
  const listed = async (limit: number) => (await store.usage({ limit })).total.prefixes.map(({ name }) => text(name));
  expect(await listed(2)).toEqual(['a/', 'b/', 'many/']);
  expect(await listed(4)).toEqual(['a/', 'b/', 'c/', 'd/', 'e/', 'many/']);
});

it('counts one revision while keys are written, deleted and compacted between its slices', async () => {
  const { store, clock } = await openTestStore();
  const put = (number: number) => store.put(PutRequest.create({ key: bytes(`k/${number}/x`), value: bytes('v') }));
  for (let number = 0; number < 30_000; number++) put(number);
  const expected = sum([...countRecords(store, store.revision)]);
  const counting = store.usage();
  expect(counting).toBeInstanceOf(Promise);
  put(99_999);
  written(store.deleteRangeSliced(DeleteRangeRequest.create({ key: bytes('k/9'), rangeEnd: bytes('l') })));
  const { done } = store.compact(store.revision);
  const { total } = await settle(clock, Promise.resolve(counting));
  expect(total).toMatchObject(expected);
  expect(total.prefixes[0]).toMatchObject({ prefixCount: 30_000, prefixes: { length: 3 } });
  await settle(clock, done);
});

it('counts many small ranges in slices too', async () => {
  const { store, clock } = await openTestStore();
  const spans = Array.from({ length: 60 }, (_, at) => `k/${100 + at}/`);
  for (const span of spans) {
    for (let number = 0; number < 500; number++) store.put(PutRequest.create({ key: bytes(span + number) }));
  }
  const counting = store.usage({ within: spans.map(bytes).map((start) => ({ start, end: prefixEnd(start) })) });
  expect(counting).toBeInstanceOf(Promise);
  expect((await settle(clock, Promise.resolve(counting))).total.keys).toBe(30_000);
});
