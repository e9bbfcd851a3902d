import { CompactedError, type EtcdClient } from '@quorate/client';
import type { KeyRange } from '@quorate/client/raw';
import { IndexBuilder } from '@quorate/mvcc-store/structures';
import type { UsageRequest, UsageResponse } from '@quorate/protocol';
import { KeyValue } from '@quorate/protocol';
import { allAtOnce } from '@quorate/scheduler';
import { pastChanges } from '../../connection/past-changes.ts';
import { usageOfIndex } from './usage-of-index.ts';

/** The first attempt finds the revision of the last compaction. Each further compaction ends another one. */
const attemptsMax = 4;

/** Keys per request. etcd holds a whole page in memory, and values can have a megabyte. */
const pageSize = 500;

/**
 * Counts through etcd's API: reads the keys as they were at the last compaction, and watches all changes since. Only
 * keys and sizes are kept.
 */
export async function scanUsage(
  client: EtcdClient,
  request: UsageRequest,
  ranges: readonly KeyRange[],
  signal: AbortSignal,
): Promise<UsageResponse> {
  // Some versions of etcd tell their size only to administrators.
  const status = await client.maintenance.status({ signal }).catch(() => undefined);
  const { dbSize = 0, dbSizeInUse = 0, dbSizeQuota = 0 } = status ?? {};
  let compactRevision = 0;
  for (let attempt = 1; ; attempt++) {
    const builder = new IndexBuilder();
    try {
      const { revision } = await client.kv.range(ranges[0] as KeyRange, { countOnly: true, signal });
      for (const range of ranges) await readRange(client, range, compactRevision, revision, builder, signal);
      const usage = usageOfIndex(allAtOnce(builder.build()), revision, request);
      return { ...usage, compactRevision, dbSize, dbSizeInUse, dbSizeQuota };
    } catch (error) {
      if (!(error instanceof CompactedError) || attempt === attemptsMax) throw error;
      // A watch is told the revision. A range is not, so the next attempt has to ask again.
      compactRevision = error.compactRevision > compactRevision ? error.compactRevision : 0;
    }
  }
}

async function readRange(
  client: EtcdClient,
  range: KeyRange,
  compactRevision: number,
  latest: number,
  builder: IndexBuilder,
  signal: AbortSignal,
): Promise<void> {
  const add = (key: Uint8Array, revision: number, kv: KeyValue | undefined) => {
    const { createRevision = 0, version = 0 } = kv ?? {};
    builder.add(key, 0, key.length, revision, 0, kv === undefined, createRevision, version, kv ? KeyValue.size(kv) : 0);
  };
  if (compactRevision > 0) {
    for await (const { kvs } of client.kv.pages(range, { revision: compactRevision, pageSize, signal })) {
      for (const kv of kvs) add(kv.key, kv.modRevision, kv);
    }
  }
  if (compactRevision >= latest) return;
  // From the compaction's own revision, or one to the next revision would go unnoticed.
  for await (const events of pastChanges(client, range, Math.max(compactRevision, 1), latest, signal)) {
    for (const event of events) {
      if (event.revision > compactRevision) add(event.key, event.revision, event.type === 'put' ? event.kv : undefined);
    }
  }
}
