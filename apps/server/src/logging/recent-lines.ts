import { withoutSecrets } from '../config/without-secrets.ts';
import { formatJson, type LogEntry } from './log-line.ts';

/** How many lines of information are kept, and how many warnings. Neither kind can push out the other. */
const linesMax = 300;

/** Longer lines lose their fields. With `linesMax`, this stays below the 4 MiB that gRPC clients accept. */
const lineLengthMax = 4_096;

/** Fields that quote a request or a key. A report goes to others, and the name of a key can be a secret. */
const quotingFields = /^(request( content)?|key|range[-_ ]end)$/;

/** The last lines of the log, for a support report. */
export class RecentLines {
  readonly #information: Line[] = [];
  readonly #problems: Line[] = [];
  #count = 0;

  add(entry: LogEntry): void {
    if (entry.level === 'debug') return;
    const fields = Object.fromEntries(Object.entries(entry.fields ?? {}).filter(([name]) => !quotingFields.test(name)));
    const whole = formatJson({ ...entry, fields });
    const text = whole.length <= lineLengthMax ? whole : formatJson({ ...entry, fields: { omitted: 'too long' } });
    const lines = entry.level === 'info' ? this.#information : this.#problems;
    if (lines.push({ number: this.#count++, text }) > linesMax) lines.shift();
  }

  /** Lines of JSON, oldest first. */
  text(): string {
    const lines = [...this.#information, ...this.#problems].sort((a, b) => a.number - b.number);
    return lines.map(({ text }) => withoutSecrets(text)).join('');
  }
}

interface Line {
  readonly number: number;
  readonly text: string;
}
