import type { LogFields } from '@quorate/ports';

/** The levels, as they appear in a log line, with their order. */
export const levelOrder = { debug: 0, info: 1, warn: 2, error: 3, panic: 4, fatal: 5 } as const;

export type Level = keyof typeof levelOrder;

/** The content of a log line, before it is formatted. */
export interface LogEntry {
  readonly level: Level;
  /** Microseconds since the Unix epoch. */
  readonly timeMicroseconds: number;
  /** Where in the program the line was logged. */
  readonly caller: string;
  readonly message: string;
  readonly fields: LogFields | undefined;
}

/** Formats a time as `2026-01-02T03:04:05.123456Z`. */
export function formatTimestamp(timeMicroseconds: number): string {
  const ms = Math.floor(timeMicroseconds / 1_000);
  const rest = Math.floor(timeMicroseconds - ms * 1_000);
  return `${new Date(ms).toISOString().slice(0, -1)}${String(rest).padStart(3, '0')}Z`;
}

/**
 * Formats an entry as a JSON object followed by a newline: `level`, `ts`, `caller`, `msg`, then the fields in their
 * order.
 */
export function formatJson(entry: LogEntry): string {
  let line = `{"level":"${entry.level}","ts":"${formatTimestamp(entry.timeMicroseconds)}","caller":${JSON.stringify(entry.caller)},"msg":${JSON.stringify(entry.message)}`;
  for (const [key, value] of Object.entries(entry.fields ?? {})) {
    const text = stringify(value);
    if (text !== undefined) line += `,${JSON.stringify(key)}:${text}`;
  }
  return `${line}}\n`;
}

/** Formats an entry for people: time, level, caller, message and the fields as JSON, separated by tabs. */
export function formatConsole(entry: LogEntry): string {
  const parts = [
    formatTimestamp(entry.timeMicroseconds),
    entry.level,
    entry.caller,
    entry.message.replaceAll('\n', '\\n'),
  ];
  if (entry.fields !== undefined && Object.keys(entry.fields).length > 0) parts.push(stringify(entry.fields) ?? '');
  return `${parts.join('\t')}\n`;
}

/**
 * Encodes a value as JSON and never throws. Identifiers become numbers and errors their messages. A cycle or a failing
 * `toJSON` is replaced with a text.
 */
function stringify(value: unknown): string | undefined {
  try {
    return JSON.stringify(value, plain);
  } catch (error) {
    return JSON.stringify(`not printable: ${error instanceof Error ? error.message : 'unknown'}`);
  }
}

function plain(_key: string, value: unknown): unknown {
  if (typeof value === 'bigint') return JSON.rawJSON(String(value));
  if (value instanceof Error) return value.message;
  if (value instanceof Uint8Array) return Buffer.from(value).toString('utf8');
  if (value instanceof Map) return Object.fromEntries(value);
  if (value instanceof Set) return [...value];
  return value;
}
