import { type UsageView, usageView } from '@quorate/browsing/views';
import type { KeyUsage, UsageResponse } from '@quorate/protocol';
import { fromBase64, toBase64 } from '../gateway/bytes.ts';
import { call } from '../gateway/call.ts';
import { readHistoryCost, refuseStall } from '../gateway/history-cost.ts';
import { range } from '../gateway/key-value.ts';
import { keyText } from '../gateway/visible-text.ts';

/** The gateway writes 64-bit numbers as text, and leaves out what is zero or empty. */
type Numbers<Name extends string> = Readonly<Partial<Record<Name, string>>>;

type KeyUsageJson = Numbers<'keys' | 'live_bytes' | 'history_bytes' | 'versions' | 'growth_bytes' | 'prefix_count'> & {
  readonly name?: string;
  readonly prefixes?: readonly KeyUsageJson[];
  readonly sample_keys?: readonly string[];
};

type UsageJson = Numbers<'growth_ms' | 'compact_revision' | 'db_size' | 'db_size_in_use' | 'db_size_quota'> & {
  readonly total?: KeyUsageJson;
  readonly largest_keys?: readonly KeyUsageJson[];
  readonly rewritten_keys?: readonly KeyUsageJson[];
  readonly quotas?: readonly (Numbers<'used_bytes' | 'limit_bytes' | 'refusals'> & { readonly prefix?: string })[];
  readonly is_partial?: boolean;
};

export interface UsageQuery {
  readonly prefix: Uint8Array;
  readonly limit: number;
  /** Lets `quoratectl console` read all keys of an etcd, which can take minutes. */
  readonly mayScan: boolean;
}

/** Rejects with a `GatewayError`. */
export async function readUsage(
  { prefix, limit, mayScan }: UsageQuery,
  signal: AbortSignal,
): Promise<UsageView & Pick<UsageResponse, 'isPartial'>> {
  if (mayScan) refuseStall(await readHistoryCost(signal), 'quoratectl usage, which reads a snapshot');
  const request = { prefix: toBase64(prefix), limit, may_scan: mayScan };
  const usage = usageOf(await call<UsageJson>('usage/status', request, { signal, ...(mayScan && { timeoutMs: 0 }) }));
  const readValue = async (key: Uint8Array) =>
    (await range(key, { serializable: true }, { signal })).keyValues[0]?.value;
  return { ...(await usageView(usage, { keyText, readValue })), isPartial: usage.isPartial };
}

function usageOf(json: UsageJson): UsageResponse {
  return {
    header: undefined,
    total: keyUsageOf(json.total ?? {}),
    largestKeys: json.largest_keys?.map(keyUsageOf) ?? [],
    rewrittenKeys: json.rewritten_keys?.map(keyUsageOf) ?? [],
    growthMs: Number(json.growth_ms ?? 0),
    compactRevision: Number(json.compact_revision ?? 0),
    dbSize: Number(json.db_size ?? 0),
    dbSizeInUse: Number(json.db_size_in_use ?? 0),
    dbSizeQuota: Number(json.db_size_quota ?? 0),
    quotas: (json.quotas ?? []).map((quota) => ({
      prefix: fromBase64(quota.prefix ?? ''),
      usedBytes: Number(quota.used_bytes ?? 0),
      limitBytes: Number(quota.limit_bytes ?? 0),
      refusals: Number(quota.refusals ?? 0),
    })),
    isPartial: json.is_partial === true,
  };
}

function keyUsageOf(json: KeyUsageJson): KeyUsage {
  return {
    name: fromBase64(json.name ?? ''),
    keys: Number(json.keys ?? 0),
    liveBytes: Number(json.live_bytes ?? 0),
    historyBytes: Number(json.history_bytes ?? 0),
    versions: Number(json.versions ?? 0),
    growthBytes: Number(json.growth_bytes ?? 0),
    prefixes: json.prefixes?.map(keyUsageOf) ?? [],
    prefixCount: Number(json.prefix_count ?? 0),
    sampleKeys: json.sample_keys?.map((key) => fromBase64(key)) ?? [],
  };
}
