import type { PlannedWrite } from './guarded-txn.ts';

/** Bytes in a transaction, well below etcd's default limit of 1.5 MiB for a request. */
const txnBytesMax = 1024 * 1024;
/** What a comparison and a put take besides keys and value. */
const overheadBytes = 50;

export interface BatchLimits<Write> {
  readonly keysMax: number;
  /** Unless a single write is larger. */
  readonly bytesMax?: number;
  /** A batch has at most one write of each kind. Writes without a kind go with any. */
  readonly kindOf?: (write: Write) => string | undefined;
}

/**
 * Divides writes into batches that fit into a transaction, in their order. The writes of a unit are split only if they
 * are too many for one.
 */
export function* batchesOf<Write extends Pick<PlannedWrite, 'key' | 'value'>>(
  units: Iterable<readonly Write[]>,
  { keysMax, bytesMax = txnBytesMax, kindOf }: BatchLimits<Write>,
): Generator<readonly Write[]> {
  let batch: Write[] = [];
  let bytes = 0;
  const kinds = new Set<string | undefined>();
  const hasRoomFor = (items: readonly { readonly size: number; readonly kind: string | undefined }[]) =>
    batch.length + items.length <= keysMax &&
    items.reduce((sum, { size }) => sum + size, bytes) <= bytesMax &&
    !items.some(({ kind }) => kind !== undefined && kinds.has(kind));
  for (const unit of units) {
    const items = unit.map((write) => {
      const size = 2 * write.key.length + (write.value?.length ?? 0) + overheadBytes;
      return { write, size, kind: kindOf?.(write) };
    });
    for (const [index, item] of items.entries()) {
      if (batch.length > 0 && !hasRoomFor(index === 0 ? items : [item])) {
        yield batch;
        [batch, bytes] = [[], 0];
        kinds.clear();
      }
      batch.push(item.write);
      bytes += item.size;
      kinds.add(item.kind);
    }
  }
  if (batch.length > 0) yield batch;
}
