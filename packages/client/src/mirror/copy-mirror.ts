import { startsWith } from '@quorate/protocol/conventions';
import { batchesOf, type Change, Overwriter, type RepeatingStore, txnOpsMax } from '@quorate/protocol/writing';
import type { CallOptions } from '../connection/call-options.ts';
import { isOutage } from '../connection/until-answered.ts';
import { EtcdError, isEtcdError } from '../errors/etcd-error.ts';
import { choose, invalidArgument } from '../errors/local-errors.ts';
import { refuseUnknown } from '../known-options.ts';
import { keyId, text, toBytes } from '../kv/bytes.ts';
import { prefix } from '../kv/key-range.ts';
import type { Kv } from '../kv/kv.ts';
import type { RangeResult } from '../kv/kv-options.ts';
import { op } from '../kv/op.ts';
import type { Op } from '../kv/txn-step.ts';
import type { Store } from '../store.ts';
import { createMirror } from './create-mirror.ts';
import { extraKeysIn } from './extra-keys.ts';
import type { CopyOptions } from './mirror.ts';

const kinds: Readonly<Record<string, Op['kind']>> = { requestPut: 'put', requestDeleteRange: 'delete' };

const policies = { refuse: 'refuse', delete: 'delete', keep: 'keep' } as const;

/**
 * Copies a range to another cluster, then applies its changes as they happen, until the signal fires. Resolves with the
 * number of keys written and deleted. The changes of a revision are written in one transaction, if they fit. Leases are
 * not copied: when a key expires at the source, it is deleted at the destination.
 *
 * @throws {EtcdError} if either cluster fails permanently, e.g. `compacted` if the copy could not keep up with the
 *   source, or `history-changed` if the source was started empty or restored; `conflict`, before anything is written,
 *   if the destination has extra keys or cannot be read, and `extraKeys` does not say what to do
 */
export async function copyMirror(source: Store, destination: Kv, options: CopyOptions = {}): Promise<number> {
  refuseUnknown('copyMirror', options, 'copy');
  refuseUnknown('callOptions', options.callOptions, 'call');
  const extraKeys = choose('extraKeys', policies, options.extraKeys ?? 'refuse');
  const { signal, callOptions, operationsMax: keysMax = txnOpsMax } = options;
  const from = toBytes(options.prefix ?? '', 'a prefix');
  const to = toBytes(options.destinationPrefix ?? from, 'a prefix');
  const mirror = createMirror(source, options);
  const target = new Overwriter(storeOf(destination, { signal, ...callOptions }));
  let total = 0;
  const rename = (key: Uint8Array) => Buffer.concat([to, key.subarray(from.length)]);
  const change = (key: Uint8Array, value?: Uint8Array) => ({ key: rename(key), value });
  const write = async (units: readonly (readonly Change[])[]) => {
    // A transaction may write each key only once.
    for (const batch of batchesOf(units, { keysMax, kindOf: ({ key }) => keyId(key) })) {
      signal?.throwIfAborted();
      await target.write(batch);
      total += batch.length;
      options.onProgress?.(batch.length);
    }
  };
  const settleExtraKeys = async ({ revision, header }: RangeResult) => {
    const reading = { signal, ...callOptions, keysOnly: true };
    const probe = await destination.range(prefix(to), { ...reading, limit: 1 }).catch((error: unknown) => {
      if (extraKeys === 'delete' || !isEtcdError(error) || error.code !== 'permission-denied') throw error;
      throw undecided('may have keys that the source does not have, and cannot be read', error);
    });
    if (probe.kvs.length === 0) return;
    const mayHoldSource =
      probe.header.clusterId === header.clusterId && from.length > to.length && startsWith(from, 0, from.length, to);
    const wanted = source.kv.scan(prefix(from), { revision, signal, keysOnly: true });
    const deletions: Change[] = [];
    for await (const key of extraKeysIn(destination.scan(prefix(to), reading), wanted, rename)) {
      if (extraKeys === 'refuse') throw undecided(`has keys that the source does not have, such as ${text(key)}`);
      if (mayHoldSource && startsWith(key, 0, key.length, from)) {
        throw invalidArgument(
          `${text(key)} is not deleted: both clusters have one id, so it may be a key of the source`,
        );
      }
      if (deletions.push({ key, value: undefined }) >= keysMax) await write([deletions.splice(0)]);
    }
    await write([deletions]);
  };
  try {
    let isSettled = extraKeys === 'keep';
    for await (const page of mirror.base()) {
      if (!isSettled) await settleExtraKeys(page);
      isSettled = true;
      await write([page.kvs.map(({ key, value }) => change(key, value))]);
    }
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

function undecided(problem: string, cause?: unknown): EtcdError {
  const message = `the destination ${problem}. Set extraKeys to 'delete' or 'keep'`;
  return new EtcdError('conflict', { message, grpcCode: 9, mayHaveExecuted: false, cause });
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
