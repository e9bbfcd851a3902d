const units = ['', 'k', 'm', 'g', 't'];

/** Reads a size such as `512MiB`, `512Mi` or `1024` as bytes; undefined if it is none. Units are powers of 1024. */
export function parseSize(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d+(?:\.\d+)?)\s*([kmgt]?)(?:i?b|(?<=[kmgt])i)?$/i.exec(text.trim()) ?? [];
  const bytes = Math.floor(Number(digits) * 1024 ** units.indexOf(unit.toLowerCase()));
  return bytes > 0 ? bytes : undefined;
}
