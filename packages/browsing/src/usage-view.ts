import { formatBytes, formatCount, formatDuration, formatShare, plural } from '@quorate/diagnosis';
import { adviceOf, spaceAdvice } from '@quorate/diagnosis/conditions';
import { lastWriterOf, metadataOf } from '@quorate/kubernetes-objects';
import type { KeyUsage, UsageResponse } from '@quorate/protocol';

/** From this share of a quota on, the view gives advice. */
const fullShare = 0.8;

/** Longer keys are cut. A key can have a megabyte. */
const keyBytesShownMax = 200;

/** Keys below the usual values of the API server's `--etcd-prefix`. Only their values are read. */
const kubernetesKey = /^\/(.*\/)?registry\/|^\/(kubernetes|openshift)\.io\//;

/** A line in a table of prefixes or keys. */
export interface UsageRow {
  /** Without a name if the row is the sum of what is not listed. */
  readonly usage: KeyUsage;
  readonly label: string;
  /** 1 for a prefix below the one in the row above. */
  readonly depth: 0 | 1;
  /** Whether the name is a prefix that can be looked into. */
  readonly isPrefix: boolean;
  /** For objects of Kubernetes, for example `Pod by kubelet`. Otherwise empty. */
  readonly writer: string;
}

/** What `quoratectl usage` and the console show. */
export interface UsageView {
  /** Sentences about the whole. */
  readonly summary: readonly string[];
  /** What helps if the database is nearly full. */
  readonly advice: string | undefined;
  readonly prefixes: readonly UsageRow[];
  readonly largestKeys: readonly UsageRow[];
  readonly rewrittenKeys: readonly UsageRow[];
  readonly quotas: readonly { readonly text: string; readonly isNearlyFull: boolean }[];
  /** Explains the column of growth; undefined if growth is unknown. */
  readonly growth: string | undefined;
}

export interface UsageViewOptions {
  readonly keyText: (key: Uint8Array) => string;
  /** Resolves with undefined if the key is gone. */
  readonly readValue: (key: Uint8Array) => Promise<Uint8Array | undefined>;
}

/** Arranges a response for people, and finds out who writes the objects of Kubernetes in it. */
export async function usageView(usage: UsageResponse, { keyText, readValue }: UsageViewOptions): Promise<UsageView> {
  const { total = nothing, growthMs } = usage;
  const nameOf = (key: Uint8Array) =>
    key.length > keyBytesShownMax ? `${keyText(key.subarray(0, keyBytesShownMax))}…` : keyText(key);
  const readObject = async (key: Uint8Array) => {
    const value = await readValue(key);
    const kind = value && metadataOf(value)?.kind;
    return value && typeof kind === 'string' && kind !== '' ? { kind, writer: lastWriterOf(value) } : undefined;
  };
  const objects = new Map<string, ReturnType<typeof readObject>>();
  const objectAt = (key: Uint8Array) => {
    const text = keyText(key);
    // The sizes are worth showing even if a value cannot be read.
    if (kubernetesKey.test(text) && !objects.has(text))
      objects.set(
        text,
        readObject(key).catch(() => undefined),
      );
    return objects.get(text);
  };
  const withWriter = async (row: Omit<UsageRow, 'writer'>, keys = row.usage.sampleKeys): Promise<UsageRow> => {
    const found = (await Promise.all(keys.map(objectAt))).filter((object) => object !== undefined);
    const kinds = [...new Set(found.map(({ kind }) => kind))].join(', ');
    const writers = [...new Set(found.flatMap(({ writer }) => writer?.split(', ') ?? []))].join(', ');
    // Whoever writes an object chooses these names.
    return { ...row, writer: nameOf(new TextEncoder().encode(writers === '' ? kinds : `${kinds} by ${writers}`)) };
  };
  const keyRow = (key: KeyUsage) =>
    withWriter({ usage: key, label: nameOf(key.name), depth: 0, isPrefix: false }, key.keys > 0 ? [key.name] : []);
  const [prefixes, largestKeys, rewrittenKeys] = await Promise.all([
    Promise.all(prefixRows(total, 0, nameOf).map((row) => withWriter(row))),
    Promise.all(usage.largestKeys.map(keyRow)),
    Promise.all(usage.rewrittenKeys.map(keyRow)),
  ]);
  const isAll = total.name.length === 0 && !usage.isPartial;
  const isFull = usage.dbSizeQuota > 0 && usage.dbSize >= usage.dbSizeQuota * fullShare;
  const period = formatDuration(Math.ceil(growthMs / 1000));
  return {
    summary: summaryOf(usage, total, nameOf),
    advice: isAll && isFull ? adviceOf(...spaceAdvice(usage, { key: nameOf, bytes: formatBytes }).advice) : undefined,
    prefixes,
    largestKeys,
    rewrittenKeys,
    quotas: usage.quotas.map(({ prefix, usedBytes, limitBytes, refusals = 0 }) => ({
      text: `${nameOf(prefix)} takes ${formatBytes(usedBytes)}, ${shareText(usedBytes, limitBytes)}.${refusals > 0 ? ` It has lately refused ${plural(refusals, 'write')}.` : ''}`,
      isNearlyFull: refusals > 0 || usedBytes >= limitBytes * fullShare,
    })),
    growth: growthMs > 0 ? `Growth is what was written in the last ${period}.` : undefined,
  };
}

const nothing: KeyUsage = {
  name: new Uint8Array(0),
  keys: 0,
  liveBytes: 0,
  historyBytes: 0,
  versions: 0,
  growthBytes: 0,
  prefixes: [],
  prefixCount: 0,
  sampleKeys: [],
};

function prefixRows(parent: KeyUsage, depth: 0 | 1, nameOf: (key: Uint8Array) => string): Omit<UsageRow, 'writer'>[] {
  const direct = parent.name.length === 0 ? '(keys without a prefix)' : `(keys directly in ${nameOf(parent.name)})`;
  const listed = parent.prefixes.length === 0 && depth === 0 && parent.versions > 0 ? [parent] : parent.prefixes;
  const rows = listed.flatMap((usage) => {
    const isPrefix = usage.name.length > parent.name.length;
    const below = isPrefix && depth === 0 ? prefixRows(usage, 1, nameOf) : [];
    return [{ usage, label: isPrefix ? nameOf(usage.name) : direct, depth, isPrefix }, ...below];
  });
  const more = parent.prefixCount - parent.prefixes.length;
  if (more <= 0) return rows;
  const rest = { ...nothing };
  for (const field of ['keys', 'liveBytes', 'historyBytes', 'versions', 'growthBytes'] as const) {
    rest[field] = parent.prefixes.reduce((left, each) => left - each[field], parent[field]);
  }
  return [...rows, { usage: rest, label: `(${formatCount(more)} more)`, depth, isPrefix: false }];
}

function summaryOf(usage: UsageResponse, total: KeyUsage, nameOf: (key: Uint8Array) => string): string[] {
  const { dbSize, dbSizeInUse, dbSizeQuota } = usage;
  const which = total.name.length === 0 ? '' : ` with the prefix ${nameOf(total.name)}`;
  const keys = `${plural(total.keys, 'key')}${which}: ${formatBytes(total.liveBytes)} live`;
  const history = `${keys}, and ${formatBytes(total.historyBytes)} of history that a compaction would free.`;
  if (dbSize === 0) return [history];
  const size = `${formatBytes(dbSize)}${dbSizeQuota > 0 ? `, ${shareText(dbSize, dbSizeQuota)}` : ''}`;
  return [`The database has ${size}. A defragmentation would free ${formatBytes(dbSize - dbSizeInUse)}.`, history];
}

function shareText(bytes: number, quotaBytes: number): string {
  return `${formatShare(bytes / quotaBytes)} of its quota of ${formatBytes(quotaBytes)}`;
}
