import Papa from 'papaparse';
import { bytesOf, encodingOf, type FoundEntry, leaseOf, Mistake, type ReadOptions } from './entry.ts';

/** The row that names the columns. */
export interface CsvHeader {
  readonly offset: number;
  readonly delimiter: string;
  /** Whether a space follows its delimiters. Then it is not part of the cells below either. */
  readonly isSpaced: boolean;
  readonly names: readonly string[];
}

/** Lines above the header, such as a title. */
const titleLinesMax = 20;

/**
 * A spreadsheet takes a cell that begins with one of these for a formula, which could send data elsewhere. An
 * apostrophe in front makes it text.
 */
const formulaStart = /^'*[=+\-@\t\r\n\uff1d\uff0b\uff0d\uff20]/;

/**
 * Whether a formula begins inside a text. Where `;` or a tab separates cells, a spreadsheet does not honour the quotes
 * of a cell that follows a comma, so each of these and each line break begins a cell.
 */
export function hidesFormula(text: string): boolean {
  return /[;\t\r\n]"*[=+\-@\uff1d\uff0b\uff0d\uff20]/.test(text);
}

/** Writes rows, each with its line break. */
export function csvLines(rows: readonly (readonly string[])[]): string {
  const cells = rows.map((row) => row.map((text) => (formulaStart.test(text) ? `'${text}` : text)));
  return `${Papa.unparse(cells, { newline: '\r\n' })}\r\n`;
}

function fromCell(cell: string): string {
  return cell.startsWith("'") && formulaStart.test(cell) ? cell.slice(1) : cell;
}

/** Finds the row that names the columns `key` and `value`. Only lines with a single cell may precede it. */
export function csvHeader(text: string): CsvHeader | undefined {
  const above: string[] = [];
  for (const { 0: line, index: offset } of text.matchAll(/[^\r\n]+/g)) {
    const { delimiter } = Papa.parse(line).meta;
    const cellsOf = (row: string) =>
      Papa.parse<string[]>(row.replaceAll(`${delimiter} `, delimiter), { delimiter }).data[0] ?? [];
    const names = cellsOf(line).map((name) => name.trim().toLowerCase());
    const isTitle = (row: string) => row.startsWith('#') || cellsOf(row).filter((cell) => cell !== '').length <= 1;
    if (names.includes('key') && names.includes('value') && above.every(isTitle)) {
      return { offset, delimiter, names, isSpaced: line.includes(`${delimiter} `) };
    }
    if (above.push(line) > titleLinesMax) break;
  }
  return undefined;
}

/** The entries in the rows below the header. Columns with other names are left out. */
export function csvEntries(
  text: string,
  { offset: start, delimiter, isSpaced, names }: CsvHeader,
  options: ReadOptions,
): FoundEntry[] {
  const [keyAt = 0, valueAt = 0, encodingAt = 0, leaseAt = 0] = ['key', 'value', 'encoding', 'lease'].map((name) => {
    if (names.indexOf(name) !== names.lastIndexOf(name)) throw new Mistake(start, `the column ${name} is there twice`);
    return names.indexOf(name);
  });
  const entries: FoundEntry[] = [];
  const quotedCell = `(?<=^|[\\r\\n]|[${delimiter}]${isSpaced ? ' ?' : ''})(?:"[^"]*")+`;
  const spaces = new RegExp(`(${quotedCell})|(?<=[${delimiter}]) `, 'g');
  // A row ends at a line break that is not in a quoted cell.
  for (const { 0: typed, index } of text.slice(start).matchAll(new RegExp(`(?:${quotedCell}|[^"\\r\\n]+|")+`, 'g'))) {
    const row = isSpaced ? typed.replace(spaces, '$1') : typed;
    const offset = start + index;
    // A row is given its own line break, because a file may mix them, and values contain them.
    const { data, errors } = Papa.parse<string[]>(`${row}\n`, { delimiter, newline: '\n' });
    const [cells = []] = data;
    if (errors.length > 0) throw new Mistake(offset, 'a cell that begins with a quote must end with one');
    if (index === 0 || cells.every((cell) => cell === '') || /^ +$/.test(row)) continue;
    if (cells.length > names.length || cells.some((cell, at) => cell !== '' && names[at] === '')) {
      throw new Mistake(
        offset,
        `there are more cells than columns: put text with ${JSON.stringify(delimiter)} in quotes`,
      );
    }
    const [key, value] = [cells[keyAt], cells[valueAt]];
    if (key === undefined || value === undefined)
      throw new Mistake(offset, `the ${key === undefined ? 'key' : 'value'} is missing`);
    const encoding = encodingOf(cells[encodingAt]?.trim() || (options.encoding ?? ''), offset);
    entries.push({
      offset,
      isAssumedText: encodingAt < 0 && options.encoding === undefined,
      lacksCells: encodingAt >= 0 && cells.length < names.length,
      lease: leaseAt < 0 ? undefined : leaseOf(cells[leaseAt] ?? '', offset),
      key: bytesOf(fromCell(key), encoding, offset),
      value: bytesOf(fromCell(value), encoding, offset),
    });
  }
  return entries;
}
