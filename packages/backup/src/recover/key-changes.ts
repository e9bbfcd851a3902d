import { KeyValue, RangeRequest } from '@quorate/protocol';
import { keyAfter as nextKey } from '@quorate/protocol/conventions';
import type { OpenPoint } from '../restore/open-point.ts';
import type { KeyRange } from './running-cluster.ts';

/** Keys read at a time. */
const pageKeysMax = 200;

/** A key as it was and as it is; undefined if it did not or does not exist. */
export interface KeyChange {
  readonly key: Uint8Array;
  readonly before: KeyValue | undefined;
  readonly after: KeyValue | undefined;
}

/** A page of keys and whether more of the range follow, as a range request returns them. */
export interface KeyPage {
  readonly kvs: readonly KeyValue[];
  readonly more: boolean;
}

/** The keys of a recovery point, in order. */
export function keysOf(
  { store, revision }: Pick<OpenPoint, 'store' | 'revision'>,
  range: KeyRange,
): AsyncGenerator<KeyValue> {
  return inPages(range, async (request) => {
    const { kvs, more } = await store.rangeSliced({ ...request, revision });
    return { kvs: kvs.map((kv) => KeyValue.decode(kv)), more };
  });
}

/** Reads a range in pages of moderate size. */
export async function* inPages(
  { key: begin, rangeEnd }: KeyRange,
  read: (request: RangeRequest) => Promise<KeyPage>,
): AsyncGenerator<KeyValue> {
  for (let key = begin; ;) {
    const { kvs, more } = await read(RangeRequest.create({ key, rangeEnd, limit: pageKeysMax }));
    yield* kvs;
    const last = kvs.at(-1);
    if (!more || last === undefined) return;
    key = keyAfter(last.key);
  }
}

/** The first possible key after another one. */
export function keyAfter(key: Uint8Array): Uint8Array {
  return Buffer.from(nextKey(key).buffer);
}

/** Compares two lists of keys in order, and yields the keys with different values. */
export async function* keyChanges(
  before: AsyncIterable<KeyValue>,
  after: AsyncIterable<KeyValue>,
): AsyncGenerator<KeyChange> {
  for await (const { isSame, ...change } of comparedKeys(before, after)) if (!isSame) yield change;
}

/** Compares two lists of keys in order, and yields all keys. */
export async function* comparedKeys(
  before: AsyncIterable<KeyValue>,
  after: AsyncIterable<KeyValue>,
): AsyncGenerator<KeyChange & { readonly isSame: boolean }> {
  const [old, current] = [before[Symbol.asyncIterator](), after[Symbol.asyncIterator]()];
  try {
    let [{ value: was }, { value: is }] = await Promise.all([old.next(), current.next()]);
    while (was !== undefined || is !== undefined) {
      const order = was === undefined ? 1 : is === undefined ? -1 : Buffer.compare(was.key, is.key);
      const { key } = order <= 0 ? was : is;
      const isSame = order === 0 && Buffer.compare(was.value, is.value) === 0;
      yield { key, before: order <= 0 ? was : undefined, after: order >= 0 ? is : undefined, isSame };
      if (order <= 0) was = (await old.next()).value;
      if (order >= 0) is = (await current.next()).value;
    }
  } finally {
    await Promise.all([old.return?.(), current.return?.()]);
  }
}
