import type { CommandContext } from '../command-spec.ts';
import { writeText } from '../ctl-io.ts';

/** A line of a log, as etcd's tools write it. */
export interface LogLine {
  readonly level?: 'info' | 'warn';
  readonly message: string;
  readonly fields?: Readonly<Record<string, unknown>>;
}

/**
 * Says on standard error what a command has done. `etcdutl` writes log lines there, which scripts search; `quoratectl`
 * writes a sentence.
 */
export function tell({ io, tool, path }: CommandContext, sentence: string, lines: readonly LogLine[]): void {
  if (tool.name !== 'etcdutl') {
    writeText(io.stderr, `${sentence}\n`);
    return;
  }
  const time = new Date().toISOString().replace(/\.\d+/, '');
  const caller = path.map(({ name }) => name).join('/');
  for (const { level = 'info', message, fields } of lines) {
    const columns = [time, level, caller, message, ...(fields === undefined ? [] : [spacedJson(fields)])];
    io.stderr.write(`${columns.join('\t')}\n`);
  }
}

/** JSON in one line, with a space after each comma and colon, as in etcd's logs for people. */
function spacedJson(value: object): string {
  return JSON.stringify(value, null, 1)
    .replace(/(?<=[[{])\n *|\n *(?=[\]}])/g, '')
    .replace(/\n */g, ' ');
}
