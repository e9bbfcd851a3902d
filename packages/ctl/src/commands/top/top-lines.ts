import { type ActivityTable, activitySummary, activityTables } from '@quorate/browsing/views';
import { keyText } from '@quorate/go-text';
import type { ActivityStatusResponse } from '@quorate/protocol';
import type { CtlError } from '../../ctl-error.ts';
import { displayWidth } from '../../format/table.ts';

/** What the members answered at one time. */
export interface Sample {
  readonly members: readonly ActivityStatusResponse[];
  readonly failures: readonly { readonly endpoint: string; readonly error: CtlError }[];
}

export interface TopLine {
  readonly text: string;
  readonly style: 'plain' | 'heading' | 'alert';
}

interface Screen {
  readonly columns: number;
  readonly rows: number;
}

const endless: Screen = { columns: Number.POSITIVE_INFINITY, rows: Number.POSITIVE_INFINITY };

/** The columns that a narrow screen does without, in this order. */
const dispensable = ['Lag', 'In/s', 'Conns', 'Unsent', 'Watches', 'Sent', 'Req/s'];

/** Names and keys are cut to these widths before a column is left out. */
const nameWidth = 16;
const keyWidth = 24;

/** A lower screen gets fewer details, and no empty lines. */
const roomyRows = 40;

const gap = '  ';

/** Lays out a sample, to fit a screen if there is one. No line contains a control character. */
export function topLines({ members, failures }: Sample, screen: Screen = endless): TopLine[] {
  const head: TopLine[] = [
    ...members.map((member) => ({ text: `${text(member.name)}: ${activitySummary(member)}`, style: 'plain' as const })),
    ...failures.map(({ endpoint, error }) => ({
      text: text(`${endpoint}: ${error.message}`),
      style: 'alert' as const,
    })),
  ];
  const isLow = screen.rows < roomyRows;
  const tables = activityTables(members, { text, nowMs: Date.now(), partsMax: isLow ? 2 : 5 });
  const spacing: TopLine[] = isLow ? [] : [{ text: '', style: 'plain' }];
  // Each table also has a title and headings.
  const counts = shareRows(tables, screen.rows - head.length - (2 + spacing.length) * tables.length);
  const lines = tables.flatMap((table, at) => [...spacing, ...tableLines(table, counts[at] ?? 0, screen.columns)]);
  return [...head, ...lines].slice(0, screen.rows).map((line) => ({ ...line, text: cut(line.text, screen.columns) }));
}

function text(data: string | Uint8Array): string {
  return keyText(typeof data === 'string' ? Buffer.from(data) : data);
}

/** Deals rows to the tables in turn, three at a time to the first. */
function shareRows(tables: readonly ActivityTable[], rowsMax: number): number[] {
  const counts = tables.map(() => 0);
  let left = Math.min(rowsMax, tables.flatMap(({ rows }) => rows).length);
  while (left > 0) {
    for (const [at, { rows }] of tables.entries()) {
      const count = counts[at] ?? 0;
      const more = Math.min(at === 0 ? 3 : 1, rows.length - count, left);
      counts[at] = count + more;
      left -= more;
    }
  }
  return counts;
}

function tableLines({ title, columns, rows }: ActivityTable, count: number, widthMax: number): TopLine[] {
  const shown = rows.slice(0, count);
  let layout = columns.map(({ heading, isNumber }, at) => {
    const width = Math.max(heading.length, ...shown.map(({ cells }) => displayWidth(cells[at] ?? '')));
    const isName = ['Member', 'User', 'Certificate'].includes(heading);
    const widthMin = isNumber || heading === 'Address' ? width : Math.min(width, isName ? nameWidth : keyWidth);
    return { heading, isNumber, at, width, widthMin };
  });
  const excess = (of: 'width' | 'widthMin') =>
    layout.reduce((sum, column) => sum + column[of] + gap.length, -gap.length) - widthMax;
  const [user, certificate] = ['User', 'Certificate'].map((name) =>
    columns.findIndex(({ heading }) => heading === name),
  );
  const repeatsUser = shown.every(({ cells }) => cells[user ?? -1] === cells[certificate ?? -1]);
  for (const heading of repeatsUser ? ['Certificate', ...dispensable] : dispensable) {
    if (excess('widthMin') > 0) layout = layout.filter((column) => column.heading !== heading);
  }
  for (const column of layout) column.width = Math.max(column.widthMin, column.width - Math.max(0, excess('width')));
  const line = (cells: readonly string[]) =>
    layout
      .map(({ at, width, isNumber }) => {
        const cell = cut(cells[at] ?? '', width);
        const space = ' '.repeat(width - displayWidth(cell));
        return isNumber ? space + cell : cell + space;
      })
      .join(gap)
      .trimEnd();
  return [
    { text: count < rows.length ? `${title} (more with --once)` : title, style: 'plain' },
    { text: line(columns.map(({ heading }) => heading.toUpperCase())), style: 'heading' },
    ...shown.map(({ cells, standsOut }): TopLine => ({ text: line(cells), style: standsOut ? 'alert' : 'plain' })),
  ];
}

function cut(cell: string, widthMax: number): string {
  if (displayWidth(cell) <= widthMax) return cell;
  let kept = '';
  for (const character of cell) {
    if (displayWidth(kept + character) >= widthMax) break;
    kept += character;
  }
  return `${kept}…`;
}
