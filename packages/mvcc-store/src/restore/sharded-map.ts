const shardCount = 64;

/** A prime, so that ids with a pattern spread as well. */
const slotCount = 1021;
const idSlotCount = BigInt(slotCount);

/**
 * A map in many parts. A `Map` that grows or shrinks moves all its entries at once, which takes 0.2 s for a million.
 */
export class ShardedMap<Key extends bigint | string, Value> {
  readonly #shards = Array.from({ length: shardCount }, () => new Map<Key, Value>());
  size = 0;

  get(key: Key): Value | undefined {
    return this.size === 0 ? undefined : this.#shardOf(key).get(key);
  }

  has(key: Key): boolean {
    return this.get(key) !== undefined;
  }

  set(key: Key, value: Value): void {
    const shard = this.#shardOf(key);
    this.size -= shard.size;
    this.size += shard.set(key, value).size;
  }

  delete(key: Key): void {
    if (this.size > 0 && this.#shardOf(key).delete(key)) this.size--;
  }

  clear(): void {
    for (const shard of this.#shards) shard.clear();
    this.size = 0;
  }

  *keys(): Generator<Key, void> {
    for (const shard of this.#shards) yield* shard.keys();
  }

  *entries(): Generator<[Key, Value], void> {
    for (const shard of this.#shards) yield* shard;
  }

  /**
   * In no particular order. The map may change meanwhile: each shard is copied when its turn comes, so an entry that
   * stays is seen, and no key is seen twice, even if it is deleted and set again.
   */
  *values(): Generator<Value, void> {
    for (const shard of this.#shards) yield* [...shard.values()];
  }

  /** The values as they are when the first is taken. That copies them all, which takes under 10 ms for a million. */
  *snapshot(): Generator<Value, void> {
    for (const values of this.#shards.map((shard) => [...shard.values()])) yield* values;
  }

  #shardOf(key: Key): Map<Key, Value> {
    const hash = typeof key === 'string' ? hashOf(key) : Math.abs(Number((key as bigint) % idSlotCount));
    // Shards of equal size would all grow in the same turn, so the last gets twice as many slots as the first.
    return this.#shards[Math.floor(shardCount * Math.log2(1 + (hash % slotCount) / slotCount))] as Map<Key, Value>;
  }
}

function hashOf(text: string): number {
  let hash = 0;
  for (let index = 0; index < text.length; index++) hash = (Math.imul(hash, 31) + text.charCodeAt(index)) | 0;
  return hash >>> 2;
}
