import { keyId, toBytes } from '../kv/bytes.ts';
import type { Kv } from '../kv/kv.ts';
import { op } from '../kv/op.ts';
import type { Op } from '../kv/txn-step.ts';
import type { Store } from '../store.ts';
import { createMirror } from './create-mirror.ts';
import type { CopyOptions } from './mirror.ts';

/** etcd's default limit for the number of operations in a transaction. */
const operationsMaxDefault = 128;

/**
 * Maximum bytes of keys and values in a transaction, unless a single operation is larger. etcd accepts requests of up
 * to 1.5 MiB by default.
 */
const transactionBytesMax = 1024 * 1024;

const nothing = new Uint8Array();

/**
 * Copies a range to another cluster, then applies its changes as they happen, until the signal fires. Resolves with the
 * number of keys written and deleted. Leases are not copied: when a key expires at the source, it is deleted at the
 * destination.
 *
 * @throws {EtcdError} if either cluster fails permanently, e.g. `compacted` if the copy could not keep up with the
 *   source, or `history-changed` if the source was started empty or restored
 */
export async function copyMirror(source: Store, destination: Kv, options: CopyOptions = {}): Promise<number> {
  const { signal, callOptions = {}, operationsMax = operationsMaxDefault } = options;
  const from = toBytes(options.prefix ?? '', 'a prefix');
  const to = toBytes(options.destinationPrefix ?? from, 'a prefix');
  const renamed = (key: Uint8Array) => Buffer.concat([to, key.subarray(from.length)]);
  const mirror = createMirror(source, options);
  let total = 0;
  const steps = new Map<string, Op>();
  let bytes = 0;
  const commit = async () => {
    if (steps.size === 0) return;
    await destination
      .txn()
      .do(...steps.values())
      .commit({ signal, idempotent: true, ...callOptions });
    total += steps.size;
    options.onProgress?.(steps.size);
    steps.clear();
    bytes = 0;
  };
  /** Adds a step. Commits first if the key is already in the transaction, which may write each key only once. */
  const add = async (key: Uint8Array, value: Uint8Array, step: (key: Uint8Array) => Op) => {
    const renamedKey = renamed(key);
    const id = keyId(renamedKey);
    const stepBytes = renamedKey.length + value.length;
    if (steps.has(id) || steps.size >= operationsMax || bytes + stepBytes > transactionBytesMax) await commit();
    steps.set(id, step(renamedKey));
    bytes += stepBytes;
  };
  try {
    for await (const { kvs } of mirror.base()) {
      for (const { key, value } of kvs) await add(key, value, (at) => op.put(at, value));
      await commit();
    }
    for await (const { events } of mirror.updates()) {
      for (const event of events) {
        const { key } = event;
        if (event.type === 'delete') await add(key, nothing, (at) => op.delete(at));
        else await add(key, event.kv.value, (at) => op.put(at, event.kv.value));
      }
      await commit();
    }
  } catch (error) {
    if (!signal?.aborted) throw error;
  }
  return total;
}
