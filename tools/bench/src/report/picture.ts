import type { SideName } from '../servers/server-program.ts';
import { rateText, ratioText } from './number-text.ts';
import { titleOf } from './print-summary.ts';
import type { SummaryRow } from './summary.ts';

export const width = 900;
export const margin = 24;
const labelWidth = 90;
/** Leaves room next to the longest bar for its figure and the ratio. */
const figureWidth = 190;
const barWidthMax = width - 2 * margin - labelWidth - figureWidth;
const barHeight = 14;
const rowGap = 10;
const panelHead = 34;
export const titleHeight = 74;

export const colours: Readonly<Record<SideName, string>> = { quorate: '#2f6f4f', etcd: '#b9c2cc' };
const sideNames: readonly SideName[] = ['quorate', 'etcd'];

/**
 * Draws the requests per second as a standalone SVG. Each load gets a panel with its own scale, and each shape a pair
 * of bars.
 */
export function drawPicture(title: string, subtitle: string, rows: readonly SummaryRow[]): string {
  const parts: string[] = [];
  let y = titleHeight;
  for (const [scenario, ofPanel] of Map.groupBy(rows, (row) => row.scenario)) {
    parts.push(text(margin, y + 20, titleOf(scenario), 'panel'));
    y += panelHead;
    const most = Math.max(
      ...ofPanel.flatMap(({ sides }) => sideNames.map((side) => sides[side]?.requestsPerSecond ?? 0)),
    );
    for (const row of ofPanel) {
      parts.push(text(margin, y + barHeight - 2, row.shape, 'label'));
      for (const side of sideNames) {
        const rate = row.sides[side]?.requestsPerSecond;
        if (rate === undefined) continue;
        parts.push(bar(y, side, rate, most, side === 'quorate' ? ratioText(row.ratio) : ''));
        y += barHeight;
      }
      y += rowGap;
    }
  }
  return svgDocument(title, subtitle, y, parts);
}

/** A picture with a title and the servers' colours, whose `parts` end at `y`. */
export function svgDocument(title: string, subtitle: string, y: number, parts: readonly string[]): string {
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${y + margin}" viewBox="0 0 ${width} ${y + margin}">`,
    '<style>text{font-family:system-ui,sans-serif;fill:#222}.title{font-size:20px;font-weight:600}.small{font-size:12px;fill:#666}',
    '.middle{text-anchor:middle}.end{text-anchor:end}',
    '.panel{font-size:15px;font-weight:600}.label,.figure{font-size:12px}.ratio{font-size:12px;font-weight:600;fill:#2f6f4f}</style>',
    '<rect width="100%" height="100%" fill="#fff"/>',
    text(margin, 34, title, 'title'),
    text(margin, 54, subtitle, 'small'),
    ...legend(),
    ...parts,
    '</svg>\n',
  ].join('\n');
}

function bar(y: number, side: SideName, rate: number, most: number, ratio: string): string {
  const x = margin + labelWidth;
  const width = Math.max(1, (rate / most) * barWidthMax);
  const rectangle = `<rect x="${x}" y="${y}" width="${width.toFixed(1)}" height="${barHeight - 1}" fill="${colours[side]}"/>`;
  const figure = text(x + width + 6, y + barHeight - 3, `${rateText(rate)}/s`, 'figure');
  return ratio === ''
    ? rectangle + figure
    : rectangle + figure + text(x + width + 90, y + barHeight - 3, ratio, 'ratio');
}

function legend(): string[] {
  return sideNames.flatMap((side, index) => {
    const x = width - margin - 160 + index * 90;
    return [`<rect x="${x}" y="24" width="12" height="12" fill="${colours[side]}"/>`, text(x + 18, 34, side, 'small')];
  });
}

export function text(x: number, y: number, content: string, style: string): string {
  return `<text x="${x.toFixed(1)}" y="${y}" class="${style}">${escapeText(content)}</text>`;
}

function escapeText(content: string): string {
  return content.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
