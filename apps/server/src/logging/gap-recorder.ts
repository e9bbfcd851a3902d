import type { LogOutput } from './line-writer.ts';

/** Lines that an output has lost in a row. */
export interface Gap {
  readonly lines: number;
  /** When the first of them was lost, in ISO 8601. */
  readonly since: string;
  /** The system's error. */
  readonly error: string;
}

export interface GapOptions {
  /** The line that stands in the output in place of the lost ones. */
  lineFor(gap: Gap): string;
  /** Called when a gap begins. */
  warn(error: string): void;
}

/** Time between attempts to record a gap while nothing else is written, in milliseconds. */
const retryMs = 1_000;

/** Counts the lines that an output loses. Once it works again, the first line in it says what is missing. */
export class GapRecorder {
  readonly #output: LogOutput;
  readonly #options: GapOptions;
  #gap: Gap | undefined;
  #retry: NodeJS.Timeout | undefined;
  #lostLines = 0;
  #isClosed = false;

  constructor(output: LogOutput, options: GapOptions) {
    this.#output = output;
    this.#options = options;
  }

  /** Lines lost since the start. */
  get lostLines(): number {
    return this.#lostLines;
  }

  /** Whether the output has taken nothing since it lost a line. */
  get isLosing(): boolean {
    return this.#gap !== undefined;
  }

  /** Writes whole lines. After `close`, the descriptor may belong to another file, so they are dropped. */
  write(lines: string): void {
    if (this.#isClosed) return;
    const open = this.#recordGap();
    const loss = open === undefined ? this.#output.write(lines) : { ...open, lines: lines.split('\n').length - 1 };
    if (typeof loss !== 'object') return;
    this.#lostLines += loss.lines;
    this.#gap = {
      lines: (open?.lines ?? 0) + loss.lines,
      since: open?.since ?? new Date().toISOString(),
      error: loss.error,
    };
    if (open !== undefined) return;
    this.#retry = setInterval(() => this.#recordGap(), retryMs).unref();
    this.#options.warn(loss.error);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#recordGap();
    clearInterval(this.#retry);
    this.#output.close();
  }

  /** Returns the gap if it still cannot be recorded. */
  #recordGap(): Gap | undefined {
    if (this.#gap === undefined || typeof this.#output.write(this.#options.lineFor(this.#gap)) === 'object')
      return this.#gap;
    clearInterval(this.#retry);
    this.#gap = undefined;
    return undefined;
  }
}
