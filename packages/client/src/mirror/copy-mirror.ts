import { batchesOf, type Change, Overwriter, type RepeatingStore, txnOpsMax } from '@quorate/protocol/internal/writing';
import type { CallOptions } from '../connection/call-options.ts';
import { isOutage } from '../connection/until-answered.ts';
import { keyId, toBytes } from '../kv/bytes.ts';
import type { Kv } from '../kv/kv.ts';
import { op } from '../kv/op.ts';
import type { Op } from '../kv/txn-step.ts';
import type { Store } from '../store.ts';
import { createMirror } from './create-mirror.ts';
import type { CopyOptions } from './mirror.ts';

const kinds: Readonly<Record<string, Op['kind']>> = { requestPut: 'put', requestDeleteRange: 'delete' };

/**
 * Copies a range to another cluster, then applies its changes as they happen, until the signal fires. Resolves with the
 * number of keys written and deleted. The changes of a revision are written in one transaction, if they fit. Leases are
 * not copied: when a key expires at the source, it is deleted at the destination.
 *
 * @throws {EtcdError} if either cluster fails permanently, e.g. `compacted` if the copy could not keep up with the
 *   source, or `history-changed` if the source was started empty or restored
 */
export async function copyMirror(source: Store, destination: Kv, options: CopyOptions = {}): Promise<number> {
  const { signal, callOptions, operationsMax: keysMax = txnOpsMax } = options;
  const from = toBytes(options.prefix ?? '', 'a prefix');
  const to = toBytes(options.destinationPrefix ?? from, 'a prefix');
  const mirror = createMirror(source, options);
  const target = new Overwriter(storeOf(destination, { signal, ...callOptions }));
  let total = 0;
  const change = (key: Uint8Array, value?: Uint8Array) => ({
    key: Buffer.concat([to, key.subarray(from.length)]),
    value,
  });
  const write = async (units: readonly (readonly Change[])[]) => {
    // A transaction may write each key only once.
    for (const batch of batchesOf(units, { keysMax, kindOf: ({ key }) => keyId(key) })) {
      signal?.throwIfAborted();
      await target.write(batch);
      total += batch.length;
      options.onProgress?.(batch.length);
    }
  };
  try {
    for await (const { kvs } of mirror.base()) await write([kvs.map(({ key, value }) => change(key, value))]);
    options.onCopied?.();
    for await (const { events } of mirror.updates()) {
      const revisions = [...Map.groupBy(events, ({ revision }) => revision).values()];
      await write(
        revisions.map((all) => all.map((one) => change(one.key, one.type === 'put' ? one.kv.value : undefined))),
      );
    }
  } catch (error) {
    if (!signal?.aborted) throw error;
  } finally {
    target.close();
  }
  return total;
}

/** Only a guarded transaction is repeated when its outcome is unknown, unless the caller has decided otherwise. */
function storeOf(kv: Kv, options: CallOptions): RepeatingStore {
  const txn = kv.txn();
  return {
    async read(keys, keysOnly = false) {
      const { responses } = await txn.do(...keys.map((key) => op.range(key, { keysOnly }))).commit(options);
      return responses.map(({ kvs }) => kvs[0]);
    },
    async txn({ compare, success }, onRepeat) {
      const steps = success.map(({ request }) => ({ kind: kinds[`${request?.case}`], request: request?.value }) as Op);
      const guarded = txn.if(...compare).do(...steps);
      const commit = (idempotent: boolean) => guarded.commit({ ...options, idempotent });
      const { header, succeeded } = await commit(false).catch((error) => {
        const { idempotent = compare.length > 0 } = options;
        if (!idempotent || !error.mayHaveExecuted || !isOutage(error)) throw error;
        onRepeat();
        return commit(true).catch((last) => Promise.reject(last.possiblyExecuted?.() ?? last));
      });
      return { header, succeeded };
    },
  };
}
