import { eastAsianWidth } from 'get-east-asian-width';

/** A table with a header row. */
export interface Table {
  readonly headings: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/**
 * Draws a table with borders: centred headings in capitals, cells aligned to the right. Returns the lines without line
 * breaks. A table wider than `columnsMax` is transposed, so that each row becomes a column.
 */
export function drawTable({ headings, rows }: Table, columnsMax = Number.POSITIVE_INFINITY): string[] {
  const [corner = '', ...others] = headings.map((heading) => heading.toUpperCase());
  const lines = draw([corner, ...others], rows);
  if (displayWidth(lines[0] ?? '') <= columnsMax) return lines;
  const columnOf = (at: number) => rows.map((row) => row[at] ?? '');
  return draw(
    [corner, ...columnOf(0)],
    others.map((heading, at) => [heading, ...columnOf(at + 1)]),
  );
}

function draw(headings: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const widths = headings.map((heading, column) =>
    Math.max(displayWidth(heading), ...rows.map((row) => displayWidth(row[column] ?? ''))),
  );
  const rule = (left: string, between: string, right: string) =>
    left + widths.map((width) => '─'.repeat(width + 2)).join(between) + right;
  const line = (cells: readonly string[], place: (cell: string, width: number) => string) =>
    `│ ${widths.map((width, column) => place(cells[column] ?? '', width)).join(' │ ')} │`;
  return [
    rule('┌', '┬', '┐'),
    line(headings, centred),
    rule('├', '┼', '┤'),
    ...rows.map((row) => line(row, alignRight)),
    rule('└', '┴', '┘'),
  ];
}

function alignRight(cell: string, width: number): string {
  return ' '.repeat(width - displayWidth(cell)) + cell;
}

function centred(cell: string, width: number): string {
  const space = width - displayWidth(cell);
  const left = Math.floor(space / 2);
  return ' '.repeat(left) + cell + ' '.repeat(space - left);
}

/** The number of terminal columns that a text takes up. */
export function displayWidth(text: string): number {
  let width = 0;
  for (const character of text.replaceAll(/\p{M}/gu, '')) width += eastAsianWidth(character.codePointAt(0) ?? 0);
  return width;
}
