import { decodeText } from '@quorate/protocol/internal';
import { csvEntries, csvHeader } from './csv.ts';
import { documentEntries } from './document-entries.ts';
import { jsonDocuments, yamlDocuments } from './documents.ts';
import { type FileEntry, type FoundEntry, Mistake, quoted } from './entry.ts';

/**
 * Reads a file with keys: one that `linesOf` has written, the output of `get` with `-w json` or `-w yaml`, or any CSV
 * file with the columns `key` and `value`. Throws an `Error` that names the line and the cause.
 */
export function readEntries(file: Uint8Array): FileEntry[] {
  const text = decodeText(file, true);
  const lineAt = (offset: number) => text.slice(0, offset).split(/\r\n?|\n/).length;
  try {
    const offsets = new Map<string, number>();
    return entriesIn(text).map(({ key, value, offset }) => {
      if (key.length === 0) throw new Mistake(offset, 'the key is empty');
      const name = key.join();
      const first = offsets.get(name);
      if (first !== undefined) {
        throw new Mistake(offset, `the key ${quoted(new TextDecoder().decode(key))} is in line ${lineAt(first)} too`);
      }
      offsets.set(name, offset);
      return { key, value };
    });
  } catch (error) {
    if (!(error instanceof Mistake)) throw error;
    throw new Error(`line ${lineAt(error.offset)}: ${error.message}`);
  }
}

function entriesIn(text: string): FoundEntry[] {
  if (text.slice(0, 2).includes('\0')) throw new Mistake(0, 'this is not UTF-8: save the file as UTF-8');
  const start = /^[ \t]*([^#\s].*)/m.exec(text)?.[1] ?? '';
  const isJson = /^\s*([[{]|\/[/*]\s)/.test(text);
  // The text of a value in YAML can look like a header.
  const header = isJson || /^(---|%|(header|encoding|kvs):)/.test(start) ? undefined : csvHeader(text);
  if (header !== undefined) return csvEntries(text, header);
  const isYaml = /^([-%{]|[^\s,;]+:(\s|$))/.test(start);
  const documents = isJson ? [...jsonDocuments(text)] : isYaml ? [...yamlDocuments(text)] : [];
  if (documents.length === 0) {
    throw new Mistake(0, 'the file has no keys: it is neither JSON, nor YAML, nor CSV with the columns key and value');
  }
  return documents.flatMap(documentEntries);
}
