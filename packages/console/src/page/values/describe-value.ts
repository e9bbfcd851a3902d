import { textOf } from '../gateway/bytes.ts';
import { visibleText } from '../gateway/visible-text.ts';
import { readKubernetesObject } from './kubernetes.ts';

/** The type of a value, and its most readable form. */
export interface ValueDescription {
  readonly kind: 'Empty' | 'JSON' | 'YAML' | 'Kubernetes' | 'Text' | 'Bytes';
  /** For display: indented, with invisible characters escaped. */
  readonly text: string;
  /** A short description, e.g. `Pod kube-system/etcd`. */
  readonly title: string | undefined;
}

export function describeValue(value: Uint8Array): ValueDescription {
  if (value.length === 0) return { kind: 'Empty', text: '', title: undefined };
  const object = readKubernetesObject(value);
  if (object !== undefined) {
    return { kind: 'Kubernetes', text: visibleText(object.text), title: visibleText(object.title) };
  }
  const text = textOf(value);
  // Text written by people does not contain zero bytes.
  if (text === undefined || text.includes('\0')) return { kind: 'Bytes', text: hexDump(value), title: undefined };
  const json = indentJson(text);
  if (json !== undefined) return { kind: 'JSON', text: visibleText(json), title: undefined };
  return { kind: looksLikeYaml(text) ? 'YAML' : 'Text', text: visibleText(text), title: undefined };
}

/**
 * Maximum nesting depth. Beyond this, the indentation would make the text too long for a page, and nobody could read
 * it.
 */
const jsonDepthMax = 100;

/** Indents a JSON object or array; `undefined` for any other text. Numbers keep all their digits. */
export function indentJson(text: string): string | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  // Most JSON is written without spaces, and can then be indented many times faster.
  if (nestsLittle(text) && JSON.stringify(value) === text) return JSON.stringify(value, null, 2);
  const pieces: string[] = [];
  let depth = 0;
  let previous = '';
  const startLine = () => pieces.push(`\n${'  '.repeat(depth)}`);
  for (const [token] of text.matchAll(/"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g)) {
    const isEnd = token === '}' || token === ']';
    if (isEnd) depth--;
    if (isEnd ? !'{['.includes(previous) : previous !== '' && '{[,'.includes(previous)) startLine();
    pieces.push(token === ':' ? ': ' : token);
    if (token === '{' || token === '[') depth++;
    if (depth > jsonDepthMax) return undefined;
    previous = token;
  }
  return pieces.join('');
}

/** Whether no part of a JSON text can be nested too deeply. Brackets in strings count too, which does no harm. */
function nestsLittle(text: string): boolean {
  let depth = 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i) | 0x20;
    // `[` and `{` differ in this bit only, and so do `]` and `}`.
    if (code === 0x7b && ++depth > jsonDepthMax) return false;
    if (code === 0x7d) depth--;
  }
  return true;
}

function looksLikeYaml(text: string): boolean {
  const lines = text.split('\n', 50).filter((line) => line.trim() !== '' && !/^\s*#/.test(line));
  return lines.length > 1 && lines.every((line) => /^(---|\s*(- )?["\w./-]+:(\s|$)|\s*- |\s+\S)/.test(line));
}

/** Formats sixteen bytes per line: offset, hexadecimal digits and printable characters. */
export function hexDump(bytes: Uint8Array): string {
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += 16) {
    const row = Array.from(bytes.subarray(at, at + 16));
    const digits = row.map((byte) => byte.toString(16).padStart(2, '0'));
    const text = row.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '·')).join('');
    const halves = [digits.slice(0, 8).join(' '), digits.slice(8).join(' ')];
    lines.push(`${at.toString(16).padStart(6, '0')}  ${halves.join('  ').padEnd(48)}  ${text}`);
  }
  return lines.join('\n');
}
