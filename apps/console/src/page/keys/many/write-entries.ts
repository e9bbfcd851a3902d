import type { FileEntry } from '@quorate/browsing/internal';
import { compareBytes, toBase64 } from '../../gateway/bytes.ts';
import { call } from '../../gateway/call.ts';
import { type HeaderJson, type KeyValue, type KeyValueJson, keyValueOf } from '../../gateway/key-value.ts';
import { keyText } from '../../gateway/visible-text.ts';

/** An entry with what the store has in its place. */
export interface PlannedWrite extends FileEntry {
  readonly existing: KeyValue | undefined;
}

/** etcd accepts 128 operations in a transaction, and 1.5 MiB in a request. */
const batchMax = { entries: 100, bytes: 512 * 1024 };

/** Divides entries into batches that fit into a transaction. */
export async function* inBatches(entries: AsyncIterable<readonly FileEntry[]>): AsyncGenerator<readonly FileEntry[]> {
  let batch: FileEntry[] = [];
  let bytes = 0;
  for await (const part of entries) {
    for (const entry of part) {
      const size = entry.key.length + entry.value.length;
      if (batch.length > 0 && (batch.length >= batchMax.entries || bytes + size > batchMax.bytes)) {
        yield batch;
        batch = [];
        bytes = 0;
      }
      batch.push(entry);
      bytes += size;
    }
  }
  if (batch.length > 0) yield batch;
}

/** Reads what the store has in place of the entries of a batch. */
export async function planWrites(
  batch: readonly FileEntry[],
  signal: AbortSignal,
): Promise<{ readonly writes: readonly PlannedWrite[]; readonly revision: number }> {
  const answer = await call<{
    header: HeaderJson;
    responses?: readonly { response_range?: { kvs?: readonly KeyValueJson[] } }[];
  }>('kv/txn', { success: batch.map(({ key }) => ({ request_range: { key: toBase64(key) } })) }, { signal });
  const writes = batch.map((entry, index) => {
    const [found] = answer.responses?.[index]?.response_range?.kvs ?? [];
    return { ...entry, existing: found && keyValueOf(found) };
  });
  return { writes, revision: Number(answer.header.revision) };
}

export function isEqual({ value, existing }: PlannedWrite): boolean {
  return existing !== undefined && compareBytes(value, existing.value) === 0;
}

/**
 * Writes entries in one transaction, provided that none of their keys has changed since they were planned. Keys keep
 * their leases.
 */
export async function writeEntries(writes: readonly PlannedWrite[]): Promise<void> {
  const [first] = writes;
  if (first === undefined) return;
  const { succeeded } = await call<{ succeeded?: boolean }>('kv/txn', {
    compare: writes.map(({ key, existing }) => ({
      key: toBase64(key),
      target: 'MOD',
      result: 'EQUAL',
      mod_revision: String(existing?.modRevision ?? 0),
    })),
    success: writes.map(({ key, value, existing }) => ({
      request_put: { key: toBase64(key), value: toBase64(value), ...(existing && { ignore_lease: true }) },
    })),
  });
  if (succeeded !== true) {
    throw new Error(`Somebody has changed ${keyText(first.key)} or one of the keys after it. Look at them again.`);
  }
}
