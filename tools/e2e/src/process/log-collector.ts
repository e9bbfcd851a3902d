/** A line of a member's log. */
export interface LogLine {
  readonly level: string;
  readonly ts: string;
  readonly caller: string;
  readonly msg: string;
  readonly [field: string]: unknown;
}

/** Collects a member's standard error, and lets tests wait for a line. */
export class LogCollector {
  readonly #lines: string[] = [];
  readonly #waiting = new Set<() => void>();
  #ignored: RegExp | undefined;
  #rest = '';

  /** Ignores lines from another logger between the JSON lines. */
  ignore(pattern: RegExp): void {
    this.#ignored = pattern;
  }

  append(text: string): void {
    const parts = (this.#rest + text).split('\n');
    this.#rest = parts.pop() ?? '';
    this.#lines.push(...parts.filter((line) => line !== ''));
    for (const check of [...this.#waiting]) check();
  }

  /** Every line as it was printed. */
  get raw(): readonly string[] {
    return this.#lines;
  }

  /** Every line parsed as JSON. Throws if one is invalid, because members must print nothing else. */
  parsed(): LogLine[] {
    return this.#lines
      .filter((line) => this.#ignored?.test(line) !== true)
      .map((line) => {
        try {
          return JSON.parse(line);
        } catch {
          throw new Error(`not a JSON log line: ${line}`);
        }
      });
  }

  /**
   * Resolves once a line contains `text`, starting with line number `from`. After `timeoutMs`, rejects with the last
   * lines.
   */
  waitFor(text: string, timeoutMs: number, from = 0): Promise<void> {
    let next = from;
    return new Promise((resolve, reject) => {
      const end = (): void => {
        clearTimeout(timer);
        this.#waiting.delete(check);
      };
      const check = (): void => {
        const unread = this.#lines.slice(next);
        next += unread.length;
        if (!unread.some((line) => line.includes(text))) return;
        end();
        resolve();
      };
      const timer = setTimeout(() => {
        end();
        reject(
          new Error(`no log line with ${JSON.stringify(text)} in ${timeoutMs} ms; the last ones:\n${this.tail()}`),
        );
      }, timeoutMs);
      this.#waiting.add(check);
      check();
    });
  }

  /** The last lines, for error messages. */
  tail(count = 15): string {
    return this.#lines.slice(-count).join('\n');
  }
}
