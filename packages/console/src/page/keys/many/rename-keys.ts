import { batchesOf, txnOpsMax } from '@quorate/protocol/writing';
import type { KeyRange } from '../../../paging/read-in-pages.ts';
import { type Bytes, toBase64 } from '../../gateway/bytes.ts';
import { call, lacksQuorum } from '../../gateway/call.ts';
import type { KeyValue } from '../../gateway/key-value.ts';
import { keyText } from '../../gateway/visible-text.ts';
import { writeRefusal } from '../../users/write-refusal.ts';
import { readPages } from '../read-pages.ts';
import { gatewayStore } from './gateway-store.ts';
import { isOneKey, type Naming } from './new-names.tsx';
import { UnknownOutcome } from './use-job.ts';

/** A key takes two of a transaction's comparisons, and each chosen folder one. In JSON, a request is a third larger. */
const batchLimits = { keysMax: 50, bytesMax: 1024 * 1024 };
const foldersMax = txnOpsMax - 2 * batchLimits.keysMax;

/** Number of keys whose names are shown. */
const shownMax = 100;

/** The keys that some ranges had at a revision, and their new names. */
export interface Renaming {
  readonly ranges: readonly KeyRange[];
  readonly revision: number;
  readonly naming: Naming;
}

export interface RenamingPlan {
  readonly transactions: number;
  /** The first keys, each with its new name. */
  readonly lines: readonly string[];
}

/** The keys of each transaction. */
async function* batches({ ranges, revision }: Renaming, signal: AbortSignal): AsyncGenerator<readonly KeyValue[]> {
  let rest: readonly KeyValue[] = [];
  for await (const { keyValues } of readPages(ranges, revision, signal)) {
    const all = [...batchesOf([[...rest, ...keyValues]], batchLimits)];
    rest = all.pop() ?? [];
    yield* all;
  }
  if (rest.length > 0) yield rest;
}

/** Rejects with an `Error` if a new name is taken, or the user may not write it. */
export async function planRenaming(
  renaming: Renaming,
  signal: AbortSignal,
  report: (done: number) => void,
): Promise<RenamingPlan> {
  const { naming } = renaming;
  const lines: string[] = [];
  let [transactions, done] = [0, 0];
  for await (const batch of batches(renaming, signal)) {
    const names = batch.map(({ key }) => naming(key));
    const refusal = await writeRefusal(names, signal);
    if (refusal !== undefined) throw new Error(refusal);
    const taken = (await gatewayStore(signal).read(names)).find((stored) => stored !== undefined);
    if (taken !== undefined)
      throw new Error(`The key ${keyText(taken.key)} exists. Choose another name, or delete it first.`);
    for (const { key } of batch.slice(0, shownMax - lines.length))
      lines.push(`${keyText(key)} → ${keyText(naming(key))}`);
    transactions++;
    done += batch.length;
    report(done);
  }
  return { transactions, lines };
}

/**
 * Moves keys with their leases. The transaction that creates a key deletes the old one, provided that this is unchanged
 * and the new name is free. Rejects with an `Error` that says where it has ended.
 */
export async function renameKeys(
  renaming: Renaming,
  signal: AbortSignal,
  report: (done: number) => void,
): Promise<void> {
  const { ranges, revision, naming } = renaming;
  const unchanged = (key: Bytes, mod: number) => ({
    key: toBase64(key),
    target: 'MOD',
    result: 'EQUAL',
    mod_revision: String(mod),
  });
  const folders = ranges.filter((range) => !isOneKey(range)).slice(0, foldersMax);
  const nothingAdded = folders.map(({ key, end }) => ({
    ...unchanged(key.length === 0 ? Uint8Array.of(0) : key, revision + 1),
    range_end: toBase64(end),
    result: 'LESS',
  }));
  let done = 0;
  for await (const batch of batches(renaming, signal)) {
    signal.throwIfAborted();
    const guards = batch.flatMap(({ key, modRevision }) => [unchanged(key, modRevision), unchanged(naming(key), 0)]);
    const success = batch.flatMap(({ key, value, lease = '0' }) => [
      { request_put: { key: toBase64(naming(key)), value: toBase64(value), lease } },
      { request_delete_range: { key: toBase64(key) } },
    ]);
    // Later, the folders may hold the new names.
    const compare = done === 0 ? [...guards, ...nothingAdded] : guards;
    const { succeeded } = await call<{ succeeded?: boolean }>('kv/txn', { compare, success }).catch((error: Error) => {
      if (!lacksQuorum(error)) throw error;
      throw new UnknownOutcome(
        `${error.message}. The next ${batch.length} may have been renamed too, or may still be.`,
      );
    });
    if (succeeded !== true)
      throw new Error('Somebody has changed these keys, or taken a new name. Look at them again.');
    done += batch.length;
    report(done);
  }
}
