import { largeValueSizes, type SeededRandom } from '@quorate/ports/simulated';
import {
  Compare,
  CompareResult,
  CompareTarget,
  DeleteRangeRequest,
  emptyBytes,
  PutRequest,
  RangeRequest,
  type RequestOp,
  TxnRequest,
} from '@quorate/protocol';
import { boundsOf, textOf } from '../model/key-model.ts';
import type { StateModel } from '../model/state-model.ts';
import type { Settings } from '../run/settings.ts';

export const latin1 = (text: string): Uint8Array => Buffer.from(text, 'latin1');

export type Keys = Pick<RangeRequest, 'key' | 'rangeEnd'>;
export const keysOf = (key: string, rangeEnd = ''): Keys => ({ key: latin1(key), rangeEnd: latin1(rangeEnd) });

/** The ids of the leases that all clients share, so that they are often taken again. */
const leaseIds = [1n, 2n, 3n, 4n, 5n, -6n, 2n ** 63n - 1n];

const letters = 'abcd';
const oddEnds = ['', '\0', '\xff', '/'];

/** What a txn writes. It may put each key once, and none that it deletes. */
interface Writes {
  readonly puts: string[];
  readonly deletes: [string, string][];
}

/**
 * Draws requests with any options. They write the keys from `z/` on, which no other client uses. It looks at the model,
 * so that revisions, comparisons and leases are often just at the edge.
 */
export class RandomRequests {
  readonly #random: SeededRandom;
  readonly #model: StateModel;
  readonly #settings: Settings;
  readonly #name: string;
  readonly #largeBytes: () => number | undefined;
  #largeLeft: number;
  #written = 0;

  constructor(name: string, random: SeededRandom, { model, settings }: { model: StateModel; settings: Settings }) {
    this.#name = name;
    this.#random = random;
    this.#model = model;
    this.#settings = settings;
    this.#largeBytes = largeValueSizes(random, 4);
    this.#largeLeft = settings.largeValues;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.#random.below(choices.length)] as T;
  }

  key(): string {
    const random = this.#random;
    const { keysMax } = this.#settings;
    const number = random.below(random.oneIn(3) ? Math.min(8, keysMax) : keysMax);
    const rest = oddEnds[number >> 2] ?? `/${number % 7 === 0 ? 'a/long/prefix/that/many/keys/share/' : ''}${number}`;
    return `z/${letters[number % 4]}${rest}`;
  }

  /** A single key, or any kind of range. */
  keys(singleOdds = 3): Keys {
    const [key, other] = [this.key(), this.key()];
    if (this.#random.oneIn(singleOdds)) return keysOf(key);
    const prefix = key.slice(0, 3);
    const wide = [keysOf('z/', 'z0'), keysOf(key, '\0'), keysOf(prefix, `${prefix}\xff\xff`)];
    return this.pick([
      ...wide,
      key < other ? keysOf(key, other) : keysOf(other, `${key}\0`),
      keysOf(`${prefix}/`, `${prefix}0`),
    ]);
  }

  /**
   * Now and then a range that ends before it starts. No permission begins between its ends, so the shape of etcd's
   * tree of permissions does not decide whether it is allowed.
   */
  #anyKeys(): Keys {
    const folder = this.key().slice(0, 3);
    return this.#random.oneIn(25) ? keysOf(`${folder}/9`, `${folder}/1`) : this.keys();
  }

  /** A recent revision, any revision, or one next to the compacted or the latest one. */
  revision(): number {
    const random = this.#random;
    const { revision, compactRevision } = this.#model.latest;
    const near = [revision - random.below(30), compactRevision + random.below(3) - 1, revision + random.below(3) - 1];
    return Math.max(1, this.pick([...near, compactRevision + random.below(revision - compactRevision + 1)]));
  }

  /** Mostly one that exists. Those of the clients that hold leases for themselves are left alone. */
  lease(): bigint {
    const existing = leaseIds.filter((id) => this.#model.latest.leases.has(id));
    return this.pick(existing.length === 0 || this.#random.oneIn(6) ? leaseIds : existing);
  }

  /** Often the one that has changed last, whoever holds it. */
  anyLease(): bigint {
    const { latest } = this.#model;
    const recent = this.#model
      .between(latest.index - 20, latest.index)
      .findLast(({ asked }) => asked && 'id' in asked.request);
    return recent?.asked && 'id' in recent.asked.request && this.#random.oneIn(2)
      ? recent.asked.request.id
      : this.lease();
  }

  unusedLease(): bigint {
    return leaseIds.find((id) => !this.#model.latest.leases.has(id) && !this.#random.oneIn(3)) ?? this.lease();
  }

  range(): RangeRequest {
    const random = this.#random;
    const sometimes = (odds: number, draw: () => number) => (random.oneIn(odds) ? draw() : 0);
    const filter = () => sometimes(12, () => this.#seen().modRevision || this.revision());
    const others = [keysOf('e', '\0'), keysOf('burst/', 'burst0'), keysOf('p/', 's')];
    return RangeRequest.create({
      ...(random.oneIn(10) ? this.pick(others) : this.#anyKeys()),
      revision: sometimes(3, () => this.revision()),
      limit: sometimes(3, () => 1 + random.below(random.oneIn(2) ? 3 : this.#settings.keysMax)),
      ...(random.oneIn(3) && { sortOrder: random.below(3), sortTarget: random.below(5) }),
      serializable: random.oneIn(2),
      keysOnly: random.oneIn(5),
      countOnly: random.oneIn(10),
      minModRevision: filter(),
      maxModRevision: filter(),
      minCreateRevision: filter(),
      maxCreateRevision: filter(),
    } as RangeRequest);
  }

  put(key = this.key()): PutRequest {
    const random = this.#random;
    const bytes = random.oneIn(6) ? random.below(this.#settings.valueBytesMax * (random.oneIn(20) ? 6 : 1)) : 0;
    const [ignoreValue, ignoreLease] = [random.oneIn(12), random.oneIn(8)];
    const value = ignoreValue || random.oneIn(20) ? '' : `${++this.#written} of ${this.#name}`.padEnd(bytes, '.');
    const lease = !ignoreLease && this.#model.latest.leases.size > 0 && random.oneIn(3) ? this.lease() : 0n;
    const prevKv = random.oneIn(3);
    return PutRequest.create({ key: latin1(key), value: latin1(value), lease, prevKv, ignoreValue, ignoreLease });
  }

  /** A put that is a request by itself, so that its value may be as large as any. */
  lonePut(): PutRequest {
    const put = this.put();
    const bytes = this.#largeLeft > 0 && put.value.length > 0 ? this.#largeBytes() : undefined;
    if (bytes === undefined) return put;
    this.#largeLeft--;
    return { ...put, value: latin1(textOf(put.value).padEnd(bytes, '.')) };
  }

  deletion(): DeleteRangeRequest {
    const keys = this.#random.oneIn(Math.ceil(this.#settings.keysMax / 20) + 1) ? this.#anyKeys() : keysOf(this.key());
    return DeleteRangeRequest.create({ ...keys, prevKv: this.#random.oneIn(2) });
  }

  /** Puts many keys at once. */
  load(draws = 2 + this.#random.below(30)): TxnRequest {
    const keys = new Set(Array.from({ length: draws }, () => this.key()));
    const lease = this.#random.oneIn(3) ? this.lease() : 0n;
    const putOf = (key: string) => ({ ...this.put(key), lease, ignoreValue: false, ignoreLease: false });
    return TxnRequest.create({
      success: [...keys].map((key) => ({ request: { case: 'requestPut', value: putOf(key) } })),
    });
  }

  /** Without `writes`, it only reads. */
  txn(writes?: Writes, depth = 3): TxnRequest {
    const list = <T>(max: number, draw: () => T) => Array.from({ length: this.#random.below(max + 1) }, draw);
    const operations = () => list(3, () => ({ request: this.#operation(writes, depth) }));
    return TxnRequest.create({ compare: list(2, () => this.#compare()), success: operations(), failure: operations() });
  }

  #operation(writes: Writes | undefined, depth: number): RequestOp['request'] {
    const draw = this.#random.below(10);
    const covers = ([start, end]: [string, string], key: string) => start <= key && key < end;
    if (writes && draw < 4) {
      const key = this.key();
      const isFree = !writes.puts.includes(key) && !writes.deletes.some((bounds) => covers(bounds, key));
      if (isFree && writes.puts.push(key)) return { case: 'requestPut', value: this.put(key) };
    } else if (writes && draw < 6) {
      const value = this.deletion();
      const isFree = !writes.puts.some((key) => covers(boundsOf(value), key));
      if (isFree && writes.deletes.push(boundsOf(value))) return { case: 'requestDeleteRange', value };
    } else if (writes && draw < 8 && depth > 1) return { case: 'requestTxn', value: this.txn(writes, depth - 1) };
    const range = this.range();
    // A single read of the wrong revision refuses the whole txn.
    return { case: 'requestRange', value: this.#random.oneIn(2) ? range : { ...range, revision: 0 } };
  }

  #seen(key = this.key()) {
    const missing = { version: 0, createRevision: 0, modRevision: 0, lease: 0n, value: emptyBytes };
    return this.#model.keys.at(key, this.#model.latest.revision) ?? missing;
  }

  #compare(): Compare {
    const keys = this.#random.oneIn(3) ? this.#anyKeys() : keysOf(this.key());
    const seen = this.#seen(this.#random.oneIn(4) ? this.key() : textOf(keys.key));
    const [target, field] = this.pick([
      [CompareTarget.Version, 'version'],
      [CompareTarget.Create, 'createRevision'],
      [CompareTarget.Mod, 'modRevision'],
      [CompareTarget.Value, 'value'],
      [CompareTarget.Lease, 'lease'],
    ] as const);
    const { Equal, NotEqual, Less, Greater } = CompareResult;
    const targetUnion = { case: field, value: seen[field] } as Compare['targetUnion'];
    return Compare.create({ ...keys, target, targetUnion, result: this.pick([Equal, Equal, NotEqual, Less, Greater]) });
  }
}
