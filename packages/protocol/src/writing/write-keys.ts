import type { TxnRequest } from '../gen/rpc.ts';
import { compareBytes } from '../key-order.ts';
import { groupsOf, guardedTxn, type PlannedWrite, type TxnOutcome, txnOpsMax, writtenGroups } from './guarded-txn.ts';

/** A key as the cluster has it. */
export interface StoredKey {
  readonly value: Uint8Array;
  readonly modRevision: number;
  /** 0 or `undefined` for none. The JSON gateway has it as text. */
  readonly lease?: bigint | string | undefined;
}

/** The cluster that is written to. Its errors have gRPC's status as `grpcCode` or as `code`. */
export interface KeyStore<Stored extends StoredKey = StoredKey> {
  /** Reads some keys linearizably; `undefined` for each that does not exist. */
  read(keys: readonly Uint8Array[]): Promise<readonly (Stored | undefined)[]>;
  txn(request: TxnRequest): Promise<TxnOutcome>;
}

/** Batches that are written at the same time, each in one transaction. */
export type WriteStep = readonly (readonly PlannedWrite[])[];

export interface WriteOptions {
  /** No step begins once it has fired. A step that has begun is awaited, so that its outcome is known. */
  readonly signal?: AbortSignal | undefined;
  /** Whether to go on after a key that somebody else has changed. That key stays as it is in either case. */
  readonly skipsChanged?: boolean;
  /** The cluster's limit for a transaction. Larger batches are nested. */
  readonly opsMax?: number;
  /** Called after each step with the writes that it has made, in their order. */
  readonly onWritten?: ((writes: readonly PlannedWrite[]) => void | Promise<void>) | undefined;
}

/** What became of a plan. The keys are the plan's own objects. Those in none of the lists were not written. */
export interface WriteReport {
  readonly written: Uint8Array[];
  /** Somebody else has changed or deleted them since the plan was made. */
  readonly changed: Uint8Array[];
  /** Their transaction got no response. It may have been applied, or may still be. */
  readonly unknown: Uint8Array[];
  /** The revision of the last write; 0 without one. */
  revision: number;
  /** The first error, after which no step began. */
  error?: unknown;
}

/** Keys that are read at once. */
const readKeysMax = 64;
/** How often a batch is sent although no key is found changed, as when others keep creating and deleting one. */
const attemptsMax = 5;

/** gRPC's statuses for requests that had no effect: invalid, not found, denied, and the like. */
const refusals: readonly unknown[] = [3, 5, 7, 9, 11, 16];
/** At a full quota, etcd applies a write that it has accepted, and then responds with this status. */
const resourceExhausted = 8;

/**
 * Writes a plan, step by step. A key is written only if it still has the revision that the plan has seen, so a
 * transaction that arrives late or twice overwrites nothing. Never rejects: the report has the error.
 */
export async function writeKeys(
  store: KeyStore,
  steps: Iterable<WriteStep> | AsyncIterable<WriteStep>,
  options: WriteOptions = {},
): Promise<WriteReport> {
  const report: WriteReport = { written: [], changed: [], unknown: [], revision: 0 };
  try {
    for await (const step of steps) {
      if (options.signal?.aborted) break;
      const before = report.written.length;
      await Promise.all(step.map((batch) => writeBatch(store, batch, options, report)));
      const written = new Set(report.written.slice(before));
      await options.onWritten?.(step.flat().filter(({ key }) => written.has(key)));
      if (report.error !== undefined || (report.changed.length > 0 && !options.skipsChanged)) break;
    }
  } catch (error) {
    report.error ??= error;
  }
  return report;
}

async function writeBatch(
  store: KeyStore,
  batch: readonly PlannedWrite[],
  { skipsChanged, opsMax = txnOpsMax }: WriteOptions,
  report: WriteReport,
): Promise<void> {
  for (let left = batch, attempts = 0; left.length > 0;) {
    const [sent, groups] = [left, groupsOf(left, opsMax)];
    let outcome: TxnOutcome;
    try {
      outcome = await store.txn(guardedTxn(groups));
    } catch (error) {
      report.error ??= error;
      return await settleFailed(store, sent, error, report);
    }
    const isWritten = writtenGroups(groups.length, outcome);
    for (const { key } of groups.filter((_, index) => isWritten[index]).flat()) report.written.push(key);
    if (isWritten.includes(true)) report.revision = Math.max(report.revision, outcome.header?.revision ?? 0);
    try {
      left = await settleChanged(store, groups.filter((_, index) => !isWritten[index]).flat(), report);
      if (report.changed.length > 0 && !skipsChanged) return;
      if (left.length === sent.length && ++attempts === attemptsMax) {
        throw new Error('others keep changing the same keys: try again later');
      }
    } catch (error) {
      report.error ??= error;
      return;
    }
  }
}

/** Finds out what a transaction has written although it failed. */
async function settleFailed(store: KeyStore, sent: readonly PlannedWrite[], error: unknown, report: WriteReport) {
  const { code, grpcCode = code, mayHaveExecuted = !refusals.includes(grpcCode) } = Object(error);
  if (!mayHaveExecuted) return;
  const untouched = await settleChanged(store, sent, report).catch(() => undefined);
  if (untouched !== undefined && grpcCode === resourceExhausted) return;
  for (const { key } of untouched ?? sent) report.unknown.push(key);
}

/** Reports the keys that have another revision than in the plan, and returns the writes of the others. */
async function settleChanged(store: KeyStore, writes: readonly PlannedWrite[], report: WriteReport) {
  const revisions = [];
  // The report is changed only once all keys are read.
  for await (const [write, stored] of readKeys(store, writes)) {
    revisions.push({ write, revision: stored?.modRevision ?? 0, isWritten: isAsWritten(stored, write) });
  }
  return revisions.flatMap(({ write, revision, isWritten }) => {
    if (revision === write.modRevision) return [write];
    (isWritten ? report.written : report.changed).push(write.key);
    if (isWritten) report.revision = Math.max(report.revision, revision);
    return [];
  });
}

/** Reads any number of keys, a few at a time. Yields each item with what the cluster has in its place. */
export async function* readKeys<Item extends { readonly key: Uint8Array }, Stored extends StoredKey>(
  store: Pick<KeyStore<Stored>, 'read'>,
  items: readonly Item[],
): AsyncGenerator<readonly [Item, Stored | undefined]> {
  for (let at = 0; at < items.length; at += readKeysMax) {
    const some = items.slice(at, at + readKeysMax);
    const found = await store.read(some.map(({ key }) => key));
    yield* some.map((item, index) => [item, found[index]] as const);
  }
}

/**
 * Whether a key has the value and the lease that a write gives it. `undefined` stands for a key that does not exist.
 */
export function isAsWritten(
  stored: StoredKey | undefined,
  { value, lease }: Pick<PlannedWrite, 'value' | 'lease'>,
): boolean {
  if (stored === undefined || value === undefined) return stored === value;
  return compareBytes(stored.value, value) === 0 && (lease === undefined || lease === BigInt(stored.lease ?? 0));
}
