import type { UsageRow, UsageView } from '@quorate/browsing/views';
import { formatBytes, formatCount } from '@quorate/diagnosis';
import { keyText } from '@quorate/go-text';
import { KeyUsage, type UsageResponse } from '@quorate/protocol';
import type { GoJson } from '../../format/go-json.ts';
import type { Printout } from '../../printing/print.ts';

type Column = readonly [heading: string, cell: (usage: KeyUsage) => string];

const sizeText = (bytes: number) => (bytes === 0 ? '-' : formatBytes(bytes));
const keys: Column = ['KEYS', (usage) => formatCount(usage.keys)];
const versions: Column = ['VERSIONS', (usage) => formatCount(usage.versions)];
const live: Column = ['LIVE', (usage) => sizeText(usage.liveBytes)];
const history: Column = ['HISTORY', (usage) => sizeText(usage.historyBytes)];
const growth: Column = ['GROWTH', ({ growthBytes }) => (growthBytes > 0 ? `+${formatBytes(growthBytes)}` : '-')];

export function usagePrintout(response: UsageResponse, view: UsageView): Printout {
  return {
    simple: (out) => {
      const sizes = view.growth === undefined ? [live, history] : [live, history, growth];
      const quotas = view.quotas.map(({ text, isNearlyFull }) => (isNearlyFull ? `Warning: ${text}` : text));
      const paragraphs = [
        [...view.summary, ...quotas, ...(view.advice === undefined ? [] : [view.advice])],
        table('PREFIX', [keys, ...sizes], view.prefixes),
        table('MOST REWRITTEN KEYS', [versions, ...sizes], view.rewrittenKeys),
        table('LARGEST KEYS', [versions, ...sizes], view.largestKeys),
        view.growth === undefined || view.prefixes.length === 0 ? [] : [view.growth],
      ];
      out.line(paragraphs.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n'));
    },
    json: () => usageJson(response, view),
  };
}

/** Names come last, so that a long one pushes nothing aside. */
function table(title: string, columns: readonly Column[], rows: readonly UsageRow[]): string[] {
  if (rows.length === 0) return [];
  const line = (cells: readonly string[], name: string) =>
    `${cells.map((cell) => cell.padStart(10)).join(' ')}  ${name}`;
  const headings = columns.map(([heading]) => heading);
  const lines = rows.map(({ usage, label, depth, writer }) => {
    const cells = columns.map(([, cell]) => cell(usage));
    return line(cells, `${'  '.repeat(depth)}${label}${writer === '' ? '' : `  (${writer})`}`);
  });
  return [line(headings, title), ...lines];
}

/** Names are text, escaped as in the tables. */
function usageJson(response: UsageResponse, view: UsageView): GoJson {
  const { header, compactRevision, dbSize, dbSizeInUse, dbSizeQuota, growthMs, isPartial } = response;
  const rows = [...view.prefixes, ...view.largestKeys, ...view.rewrittenKeys];
  const json = (usage: KeyUsage): GoJson => {
    const { name, prefixes, prefixCount, sampleKeys: _, ...counts } = usage;
    const writer = rows.find((row) => row.usage === usage)?.writer;
    const below = prefixCount > 0 && { prefixCount, prefixes: prefixes.map(json) };
    return { name: keyText(name), ...counts, ...(writer && { writer }), ...below };
  };
  return {
    revision: header?.revision ?? 0,
    compactRevision,
    dbSize,
    dbSizeInUse,
    dbSizeQuota,
    growthMs,
    isPartial,
    total: json(response.total ?? KeyUsage.create()),
    largestKeys: response.largestKeys.map(json),
    rewrittenKeys: response.rewrittenKeys.map(json),
    quotas: response.quotas.map((quota) => ({ ...quota, prefix: keyText(quota.prefix) })),
  };
}
