import { expect, it } from 'vitest';
import { KeyValue } from './gen/mvccpb.ts';
import { differingKey, guidedSections, keysIn, paced, type ReadRange, sectionsAt } from './key-sections.ts';

const kv = (key: string, fields: Partial<KeyValue> = {}) => KeyValue.create({ key: Buffer.from(key), ...fields });
const many = (prefix: string, count: number, fields?: Partial<KeyValue>) =>
  Array.from({ length: count }, (_, at) => kv(`${prefix}${String(at).padStart(4, '0')}`, fields));

/** Notes for each request how many keys its range has, and how many bytes it gets. */
function member(all: readonly KeyValue[]) {
  const [walked, sent]: [number[], number[]] = [[], []];
  const read: ReadRange = async ({ key, rangeEnd, limit }) => {
    const isBeforeEnd = (one: KeyValue) => rangeEnd[0] === 0 || Buffer.compare(one.key, rangeEnd) < 0;
    const found = all.filter((one) => Buffer.compare(one.key, key) >= 0 && isBeforeEnd(one));
    const kvs = found.slice(0, limit);
    walked.push(found.length);
    sent.push(kvs.reduce((sum, { value }) => sum + value.length, 0));
    return { kvs, more: found.length > limit };
  };
  return { read, walked, sent };
}

async function firstDifference(ours: readonly KeyValue[], theirs: ReturnType<typeof member>) {
  for await (const section of guidedSections(member(ours).read, 5)) {
    const key = await differingKey(theirs.read, section, 5);
    if (key) return String(key);
  }
  return undefined;
}

const keys = many('k', 1000);

it('no request makes etcd walk or send much, also where large values follow small ones', async () => {
  const all = [...keys, ...many('l', 12, { value: new Uint8Array(600_000) })];
  const etcd = member(all);
  expect(await firstDifference(all, etcd)).toBeUndefined();
  expect(Math.max(...etcd.walked)).toBe(256);
  expect(Math.max(...etcd.sent)).toBe(1_200_000);
});

it.each([
  ['a', [kv('a'), ...keys]],
  ['z', [...keys, kv('z')]],
  ['k0015x', keys.toSpliced(16, 0, kv('k0015x'))],
  ['k0015', keys.toSpliced(15, 1)],
  ['k0999', keys.slice(0, -1)],
  ['k0500', keys.with(500, kv('k0500', { lease: 1n }))],
])('a difference in the key %s is found, whoever guides', async (key, other) => {
  expect(await firstDifference(keys, member(other))).toBe(key);
  expect(await firstDifference(other, member(keys))).toBe(key);
});

it('sections at any keys have each key once', async () => {
  const found: KeyValue[] = [];
  for (const section of sectionsAt(['k0900', 'x', '', 'k0002', 'k0900', '\0'].map((key) => Buffer.from(key))))
    for await (const one of keysIn(member(keys).read, section, 5)) found.push(one);
  expect(found).toEqual(keys);
});

it('a member rests for as long as the last request took', async () => {
  let nowMs = 100;
  const pass = async (ms: number) => (nowMs += ms);
  const read = paced(
    () => pass(30).then(() => ({ kvs: [], more: false })),
    () => nowMs,
    pass,
  );
  for (const section of sectionsAt([Buffer.from('a')])) await keysIn(read, section, 5).next();
  expect(nowMs).toBe(190);
});
