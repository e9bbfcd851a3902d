import { Scalar, stringify } from 'yaml';
import type { GoJson } from './go-json.ts';

/** Formats a YAML document. It starts with `---`, to separate it from the one before. */
export function yamlText(value: GoJson): string {
  return `---\n${stringify(value, quoteBlank, { lineWidth: 0 })}`;
}

/** The library would write blank lines as a block, which loses their spaces. */
function quoteBlank(_: unknown, value: unknown): unknown {
  const isBlank = typeof value === 'string' && /^\s+$/.test(value);
  return isBlank ? Object.assign(new Scalar(value), { type: Scalar.QUOTE_DOUBLE }) : value;
}
