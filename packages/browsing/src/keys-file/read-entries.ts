import { decodeText } from '@quorate/go-text/decode';
import { fromBase64 } from '../base64.ts';
import { csvEntries, csvHeader } from './csv.ts';
import { documentEntries } from './document-entries.ts';
import { jsonDocuments, yamlDocuments } from './documents.ts';
import { type FileEntry, type FoundEntry, isBase64, looksEncoded, Mistake, quoted, type ReadOptions } from './entry.ts';

/**
 * Reads a file with keys: one that `linesOf` has written, the output of `get` with `-w json` or `-w yaml` or its
 * `kvs`, a map from keys to values, or any CSV file with the columns `key` and `value`.
 * Throws an `Error` that names the line and the cause.
 */
export function readEntries(file: Uint8Array, options: ReadOptions = {}): FileEntry[] {
  const text = decodeText(file, true);
  const lineAt = (offset: number) => text.slice(0, offset).split(/\r\n?|\n/).length;
  try {
    const offsets = new Map<string, number>();
    const entries = entriesIn(text, options);
    refuseCutCsv(file, text, entries.at(-1));
    refuseHiddenBase64(entries);
    warnOfBase64Values(entries, options);
    return entries.map(({ key, value, offset, lease }) => {
      if (key.length === 0) throw new Mistake(offset, 'the key is empty');
      const name = key.join();
      const first = offsets.get(name);
      if (first !== undefined) {
        throw new Mistake(offset, `the key ${quoted(new TextDecoder().decode(key))} is in line ${lineAt(first)} too`);
      }
      offsets.set(name, offset);
      return { key, value, ...(lease !== undefined && { lease }) };
    });
  } catch (error) {
    if (!(error instanceof Mistake)) throw error;
    const { encoding, encodingAdvice } = options;
    const advice = error.needsEncoding && encoding === undefined && encodingAdvice ? `. ${encodingAdvice}` : '';
    throw new Error(`line ${lineAt(error.offset)}: ${error.message}${advice}`);
  }
}

/**
 * An export begins with a byte order mark, and its rows have all cells and a line break. On its way it may lose the
 * mark or gain a line break, and files by hand or from spreadsheets may show any one of these signs.
 */
function refuseCutCsv(file: Uint8Array, text: string, last: FoundEntry | undefined): void {
  const isMarked = file[0] === 0xef && text.startsWith('key,value,encoding');
  const signs = [isMarked, last?.lacksCells, !/[\r\n]/.test(text.slice(-1))];
  if (signs.filter(Boolean).length < 2) return;
  const remedy = 'Export the keys again. If the row is complete, give it a cell for each column and a line break';
  throw new Mistake(last?.offset ?? 0, `the file is cut off in its last row. ${remedy}`);
}

/** etcdctl's JSON is still in base64 after it was cut down or converted, but nothing in it says so any more. */
function refuseHiddenBase64(entries: readonly FoundEntry[]): void {
  const decoder = new TextDecoder();
  const keys = entries
    .filter((entry) => entry.isAssumedText)
    .map(({ key, offset }) => ({ text: decoder.decode(key), offset }));
  const found = keys.every(({ text }) => isBase64(text)) ? keys.find(({ text }) => looksEncoded(text)) : undefined;
  if (found === undefined) return;
  const decoded = quoted(decoder.decode(fromBase64(found.text)));
  throw new Mistake(found.offset, `the keys look like base64: ${quoted(found.text)} would be ${decoded}`, true);
}

/** Only the keys may have been decoded. But secrets are often stored in base64, so no value is refused or shown. */
function warnOfBase64Values(entries: readonly FoundEntry[], { warn, encodingAdvice }: ReadOptions): void {
  const decoder = new TextDecoder();
  const assumed = entries.filter((entry) => entry.isAssumedText);
  if (!assumed.every(({ value }) => isBase64(decoder.decode(value)))) return;
  const isReadable = (text: string) => /^([^\p{C}\ufffd]|[\t\r\n])+$/u.test(text.slice(0, 1000));
  if (!assumed.some(({ value }) => isReadable(decoder.decode(fromBase64(decoder.decode(value)))))) return;
  const remedy = 'To store them decoded, leave the keys in base64 too.';
  warn?.(`All values look like base64, but are read as text. ${remedy}${encodingAdvice ? ` ${encodingAdvice}.` : ''}`);
}

function entriesIn(text: string, options: ReadOptions): FoundEntry[] {
  if (text.slice(0, 2).includes('\0')) throw new Mistake(0, 'this is not UTF-8: save the file as UTF-8');
  const start = /^[ \t]*([^#\s].*)/m.exec(text)?.[1] ?? '';
  const isJson = /^\s*([[{]|\/[/*]\s)/.test(text);
  // The text of a value in YAML can look like a header.
  const header = isJson || /^(---|%|(header|encoding|kvs):)/.test(start) ? undefined : csvHeader(text);
  if (header !== undefined) return csvEntries(text, header, options);
  const isYaml = /^([-%{]|([^\s,;]+|"[^"]*"|'[^']*'):(\s|$))/.test(start);
  const documents = isJson ? [...jsonDocuments(text)] : isYaml ? [...yamlDocuments(text)] : [];
  if (documents.length === 0) {
    throw new Mistake(0, 'the file has no keys: it is neither JSON, nor YAML, nor CSV with the columns key and value');
  }
  return documentEntries(documents, options);
}
