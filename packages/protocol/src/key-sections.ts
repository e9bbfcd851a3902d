// Reads all keys of a live etcd at one revision without holding up its clients, which a hash does for as long as it
// takes. A limit alone is not enough: to count the rest of a range, etcd walks its index, and writes wait for that. So
// each request ends where a guide says that a small section of the keys ends.

import { KeyValue } from './gen/mvccpb.ts';
import { RangeRequest } from './gen/rpc.ts';
import { keyAfter } from './key-after.ts';

export type ReadRange = (
  request: RangeRequest,
) => Promise<{ readonly kvs: readonly KeyValue[]; readonly more: boolean }>;

/** A range with few keys. */
export type Section = Pick<RangeRequest, 'key' | 'rangeEnd'>;

/** A section with the keys that the guide has in it. */
export type GuidedSection = Section & { readonly kvs: readonly KeyValue[] };

/** The usual size of a section. etcd reads that in a few milliseconds. */
export const sectionKeysMax = 256;
export const sectionBytesMax = 1024 ** 2;

/** The first key, and as the end of a range no end. */
const zero = Uint8Array.of(0);

/** Divides all keys from one on into sections. `guide` must be Quorate's store, which counts without a walk. */
export async function* guidedSections(
  guide: ReadRange,
  revision: number,
  from: Uint8Array = zero,
): AsyncGenerator<GuidedSection> {
  for (let [key, limit] = [from, 16]; ;) {
    const page = await guide(RangeRequest.create({ key, rangeEnd: zero, revision, limit, serializable: true }));
    let [kvs, bytes]: [KeyValue[], number] = [[], 0];
    limit = Math.min(2 * limit, sectionKeysMax);
    for (const kv of page.kvs) {
      kvs.push(kv);
      bytes += kv.key.length + kv.value.length;
      if (bytes < sectionBytesMax && !(page.more && kv === page.kvs.at(-1))) continue;
      if (bytes >= sectionBytesMax) limit = Math.min(limit, kvs.length);
      const rangeEnd = keyAfter(kv.key);
      yield { key, rangeEnd, kvs };
      [key, kvs, bytes] = [rangeEnd, [], 0];
    }
    if (!page.more) return yield { key, rangeEnd: zero, kvs };
  }
}

/** Divides all keys into sections that begin at these keys, in any order. */
export function sectionsAt(keys: readonly Uint8Array[]): Section[] {
  const starts = [zero, ...keys.filter(({ length }) => length > 0)]
    .sort(Buffer.compare)
    .filter((key, at, all) => at === 0 || Buffer.compare(key, all[at - 1] as Uint8Array) !== 0);
  return starts.map((key, at) => ({ key, rangeEnd: starts[at + 1] ?? zero }));
}

/** The keys that a member has in a section, which may be more than the guide has. */
export async function* keysIn(read: ReadRange, section: Section, revision: number): AsyncGenerator<KeyValue> {
  const request = { rangeEnd: section.rangeEnd, revision, limit: sectionKeysMax, serializable: true };
  for (let { key } = section; ;) {
    const { kvs, more } = await read(RangeRequest.create({ ...request, key }));
    yield* kvs;
    const last = kvs.at(-1);
    if (!more || last === undefined) return;
    key = keyAfter(last.key);
  }
}

/** The first key of a section whose existence, value, lease, version or revisions differ from the guide's. */
export async function differingKey(
  read: ReadRange,
  section: GuidedSection,
  revision: number,
): Promise<Uint8Array | undefined> {
  let at = 0;
  for await (const theirs of keysIn(read, section, revision)) {
    const ours = section.kvs[at++];
    if (ours === undefined || Buffer.compare(theirs.key, ours.key) < 0) return theirs.key;
    if (Buffer.compare(KeyValue.encode(theirs), KeyValue.encode(ours)) !== 0) return ours.key;
  }
  return section.kvs[at]?.key;
}

/** Lets a member rest after each request for as long as that took, so that it gets more rest the busier it is. */
export function paced(read: ReadRange, nowMs: () => number, pause: (ms: number) => Promise<unknown>): ReadRange {
  let restUntilMs = 0;
  return async (request) => {
    if (nowMs() < restUntilMs) await pause(Math.ceil(restUntilMs - nowMs()));
    const startMs = nowMs();
    const page = await read(request);
    restUntilMs = 2 * nowMs() - startMs;
    return page;
  };
}
