import { Document, parse, type ToStringOptions, visit } from 'yaml';

/** How a kind of YAML is written and read. */
export interface YamlDialect {
  readonly document?: ConstructorParameters<typeof Document>[2];
  readonly layout?: ToStringOptions;
  /** Text that would be read as something else without quotes. */
  readonly needsQuotes?: (text: string) => boolean;
  /** The last change to the written text. */
  readonly finish?: (yaml: string) => string;
  /** Reads the text as those will for whom it is written. */
  readonly read?: (yaml: string) => unknown;
}

/** If the library breaks quoted text into lines, it turns a line of one space into a backslash. */
const oneLine = { lineWidth: 0, doubleQuotedMinMultiLineLength: Number.POSITIVE_INFINITY };

/** Items of a list that are read back together. The parser needs about 6 kB of memory for each. */
const partItemsMax = 100;

/**
 * Writes YAML, and reads it back. If that gives another value, it tries again with all text in quotes.
 *
 * @returns `undefined` if that differs too
 */
export function checkedYaml(value: unknown, dialect: YamlDialect = {}): string | undefined {
  const { layout, needsQuotes, finish = (yaml) => yaml, read = readYaml } = dialect;
  const document = new Document(value, { aliasDuplicateObjects: false, ...dialect.document });
  for (const quotesAll of [false, true]) {
    visit(document, {
      Scalar: (_, node) => {
        if (typeof node.value !== 'string') return;
        // In a block, blank lines would lose their spaces.
        if (quotesAll || /^\s+$/.test(node.value) || needsQuotes?.(node.value)) node.type = 'QUOTE_DOUBLE';
      },
    });
    const yaml = finish(document.toString({ ...oneLine, ...layout }));
    try {
      if (isSame(value, read(yaml))) return yaml;
    } catch {
      // Text that cannot be read is as wrong as text that differs.
    }
  }
  return undefined;
}

/** Like `checkedYaml`, for an object that may have long lists. They are written in parts, to need little memory. */
export function checkedLongYaml(value: unknown): string | undefined {
  const members = typeof value === 'object' && value !== null && !Array.isArray(value) ? Object.entries(value) : [];
  if (!members.some(([, member]) => isLong(member))) return checkedYaml(value);
  const parts: (string | undefined)[] = [];
  for (const [name, member] of members) {
    const isSplit = /^\w+$/.test(name) && isLong(member);
    parts.push(checkedYaml({ [name]: isSplit ? member.slice(0, partItemsMax) : member }));
    for (let at = partItemsMax; isSplit && at < member.length; at += partItemsMax) {
      // Only the first part keeps the line with the name.
      parts.push(checkedYaml({ [name]: member.slice(at, at + partItemsMax) })?.replace(/^.*\n/, ''));
    }
  }
  return parts.includes(undefined) ? undefined : parts.join('');
}

function isLong(member: unknown): member is unknown[] {
  return Array.isArray(member) && member.length > partItemsMax;
}

function readYaml(yaml: string): unknown {
  return parse(yaml, { intAsBigInt: true, mapAsMap: true, uniqueKeys: false, logLevel: 'error' });
}

/** `read` has maps for objects, and may have a number of the other type. */
function isSame(written: unknown, read: unknown): boolean {
  if (Array.isArray(written)) {
    return Array.isArray(read) && read.length === written.length && written.every((item, at) => isSame(item, read[at]));
  }
  if (typeof written === 'object' && written !== null) {
    const members =
      written instanceof Map ? [...written] : Object.entries(written).filter(([, each]) => each !== undefined);
    return (
      read instanceof Map &&
      read.size === members.length &&
      members.every(([name, each]) => isSame(each, read.get(name)))
    );
  }
  const types = `${typeof written} ${typeof read}`;
  return types === 'number bigint' || types === 'bigint number'
    ? Number(written) === Number(read)
    : written === read || Object.is(written, read);
}
