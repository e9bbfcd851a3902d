import { spaceAdvice } from '../conditions/space-advice.ts';
import { type ClusterSource, isUnknownMethod } from './cluster-source.ts';
import type { ClusterView, CountedSpace, MemberView, PrefixQuota } from './cluster-view.ts';
import { formatBytes } from './format.ts';
import { shortOfSpace } from './space-findings.ts';

/** Counting walks all keys. A count is reused this long, in milliseconds, unless a size changes by this share. */
const reuseMs = 30_000;
const changedShare = 0.05;

interface SizesJson {
  readonly name?: string;
  readonly live_bytes?: string;
  readonly history_bytes?: string;
  readonly prefixes?: readonly SizesJson[];
}

interface UsageJson {
  readonly total?: SizesJson;
  readonly rewritten_keys?: readonly SizesJson[];
  readonly quotas?: readonly { prefix?: string; used_bytes?: string; limit_bytes?: string; refusals?: string }[];
  readonly is_partial?: boolean;
}

/** The limits of a member's `--quota-prefix`, and how much of them is used. */
export async function readPrefixQuotas(source: ClusterSource, { id, status }: MemberView): Promise<PrefixQuota[]> {
  if (status?.build === undefined) return [];
  const { quotas = [] } = await source
    .call<UsageJson>('usage/status', { quotas_only: true }, id)
    .catch((error): UsageJson => {
      if (isUnknownMethod(error)) return {};
      throw error;
    });
  return quotas.map(({ prefix, used_bytes = 0, limit_bytes = 0, refusals = 0 }) => {
    const key = fromBase64(prefix ?? '');
    return {
      prefix: source.keyText(key),
      argument: new TextDecoder('utf-8', { ignoreBOM: true }).decode(key),
      usedBytes: Number(used_bytes),
      limitBytes: Number(limit_bytes),
      refusals: Number(refusals),
    };
  });
}

/** What fills the fullest database; `undefined` if there is enough space, or if the member does not tell. */
export async function readSpace(
  source: ClusterSource,
  view: ClusterView,
  earlier?: CountedSpace,
): Promise<CountedSpace | undefined> {
  const member = shortOfSpace(view);
  if (member?.status?.build === undefined) return undefined;
  const { sizeBytes, usedBytes } = member.status;
  const change = earlier && Math.max(Math.abs(earlier.sizeBytes - sizeBytes), Math.abs(earlier.usedBytes - usedBytes));
  if (earlier && view.timeMs - earlier.timeMs < reuseMs && (change ?? 0) < sizeBytes * changedShare) return earlier;
  const usage = await source.call<UsageJson>('usage/status', { limit: 3 }, member.id).catch(() => undefined);
  // Advice about some of the keys would mislead.
  if (usage === undefined || usage.is_partial) return undefined;
  const { total = {}, rewritten_keys: rewritten = [] } = usage;
  const report = spaceAdvice(
    {
      dbSize: sizeBytes,
      dbSizeInUse: usedBytes,
      total: { ...sizesOf(total), prefixes: (total.prefixes ?? []).map(sizesOf) },
      rewrittenKeys: rewritten.map(sizesOf),
    },
    { key: source.keyText, bytes: formatBytes },
  );
  return { ...report, timeMs: view.timeMs, sizeBytes, usedBytes };
}

function sizesOf({ name, live_bytes = '0', history_bytes = '0' }: SizesJson) {
  return { name: fromBase64(name ?? ''), liveBytes: Number(live_bytes), historyBytes: Number(history_bytes) };
}

function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
}
