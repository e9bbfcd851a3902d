/**
 * Splits a comma-separated list from a flag, a variable or a file. Spaces, line ends and quotes around the items are
 * left out: people type a space after a comma, and files for environment variables may keep their quotes. Empty items
 * are left out too, unless there is nothing else: a list of allowed names that is given must not become one that allows
 * all.
 */
export function splitList(text: string): readonly string[] {
  if (text === '') return [];
  const items = text.split(',').map((item) => item.replaceAll(/^[\s"']+|[\s"']+$/g, ''));
  const filled = items.filter((item) => item !== '');
  return filled.length === 0 ? [''] : filled;
}

/** Splits a list such as `name=value,name=value,…`, in which a name stands once for each of its values. */
export function splitNamedList(text: string): Map<string, string[]> {
  const valuesOf = new Map<string, string[]>();
  for (const part of splitList(text)) {
    if (part === '') continue;
    const equals = part.indexOf('=');
    const name = (equals < 0 ? part : part.slice(0, equals)).trim();
    const value = equals < 0 ? '' : part.slice(equals + 1).trim();
    valuesOf.set(name, [...(valuesOf.get(name) ?? []), value]);
  }
  return valuesOf;
}
