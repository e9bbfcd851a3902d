import { sleepAtExit } from '@quorate/node-ports/blocking';
import { Backlog, type Chunk } from './backlog.ts';
import type { LogOutput, Loss, Outcome } from './line-writer.ts';
import { pipeWriteBytesMax } from './log-calls.ts';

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

/** How long anybody waits for a line, in milliseconds. A reader that takes nothing for so long is stuck. */
const waitMsMax = 1_000;

/** Time between attempts to write to a reader that is slow, and to one that is stuck, in milliseconds. */
const slowPollMs = 1;
const stuckPollMs = 50;

/** Chunks written to a pipe in one turn of the event loop: a megabyte. */
const chunksPerTurn = 256;

/** How long the end of the process waits for readers, in milliseconds. Until then it keeps its ports and locks. */
const lastWordsMsMax = 10_000;

/** The recorders whose readers have not taken everything. */
const behind = new Set<GapRecorder>();

/** Blocks until the readers of all logs have taken the lines that wait for them. `process.exit` calls it by itself. */
export function writeLastWords(): void {
  for (const untilMs = performance.now() + lastWordsMsMax; behind.size > 0 && performance.now() < untilMs;) {
    for (const recorder of behind) recorder.resume();
    if (behind.size > 0) sleepAtExit(slowPollMs);
  }
  behind.clear();
}

/**
 * Passes lines to an output in order, and keeps them while its reader or its disk pauses. Counts the lines that are
 * lost, because the output fails or too many wait. Once it works again, the first line in it says what is missing.
 */
export class GapRecorder {
  readonly #output: LogOutput;
  readonly #options: GapOptions;
  readonly #backlog: Backlog;
  /** What the output has taken only in part, and since when. With `gap`, that is the line about this gap. */
  #paused: { readonly sinceMs: number; readonly chunk?: Chunk; readonly gap?: Gap } | undefined;
  #gap: Gap | undefined;
  #timer: NodeJS.Timeout | undefined;
  #lostLines = 0;
  #isClosed = false;

  constructor(output: LogOutput, options: GapOptions) {
    this.#output = output;
    this.#options = options;
    this.#backlog = new Backlog(output.calls?.writeBytesMax ?? pipeWriteBytesMax);
    if (output.calls) output.calls.onReady = () => this.resume();
  }

  /** Lines lost since the start. */
  get lostLines(): number {
    return this.#lostLines;
  }

  /** Whether the output has taken nothing since it lost a line, or its reader is stuck. */
  get isLosing(): boolean {
    return this.#gap !== undefined || this.#paused?.gap !== undefined || this.#isStuck;
  }

  get #isStuck(): boolean {
    return this.#paused !== undefined && performance.now() - this.#paused.sinceMs >= waitMsMax;
  }

  /** Writes whole lines. After `close`, the descriptor may belong to another file, so they are dropped. */
  write(lines: string): void {
    if (this.#isClosed) return;
    for (const chunk of this.#backlog.add(lines)) this.#end(chunk, lossOf(chunk, 'its reader does not keep up'));
    if (!behind.has(this)) this.resume();
  }

  /** Resolves when the lines so far are written or lost, or after a second. Undefined if there is no reason to wait. */
  written(): Promise<void> | undefined {
    const last = this.#backlog.chunks.at(-1) ?? this.#paused?.chunk;
    if (last === undefined || this.#isStuck) return undefined;
    last.written ??= Promise.withResolvers();
    return last.written.promise;
  }

  /** Writes what the output takes without waiting, and tries again later if something is left. */
  resume(): void {
    const paused = this.#paused;
    const outcome = paused && this.#output.resume?.();
    if (paused === undefined || (outcome !== 'paused' && this.#note(outcome, paused)))
      for (let count = 0; count < chunksPerTurn && this.#paused === undefined && this.#writeNext(); count++);
    this.#schedule();
  }

  /** Lines that wait are still written. A file has them on return, unless it is stuck, since its owner may read it. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.resume();
    const untilMs = performance.now() + waitMsMax;
    while (this.#output.calls?.isForFile && behind.has(this) && !this.#isStuck && performance.now() < untilMs) {
      sleepAtExit(slowPollMs);
      this.resume();
    }
  }

  /** Returns whether there may be more to write. */
  #writeNext(): boolean {
    const gap = this.#gap;
    this.#gap = undefined;
    if (gap && !this.#note(this.#output.write(this.#options.lineFor(gap)) ?? undefined, { gap })) return false;
    const chunk = this.#backlog.take();
    if (chunk === undefined) return false;
    this.#note(this.#output.write(chunk.text) ?? undefined, { chunk });
    return this.#backlog.chunks.length > 0;
  }

  /** Takes the outcome of a chunk, or of the line about a gap. Returns whether the next write may follow at once. */
  #note(outcome: Outcome, { chunk, gap }: { readonly chunk?: Chunk; readonly gap?: Gap }): boolean {
    this.#paused = undefined;
    if (outcome === 'paused') {
      this.#paused = { sinceMs: performance.now(), ...(chunk && { chunk }), ...(gap && { gap }) };
      return false;
    }
    if (chunk !== undefined) this.#end(chunk, outcome);
    if (gap === undefined || outcome === undefined) return true;
    // The output still fails. Trying again at once would never end, and nobody would learn that their lines are lost.
    this.#gap = { ...gap, lines: gap.lines + (this.#gap?.lines ?? 0) };
    for (let next = this.#backlog.take(); next; next = this.#backlog.take()) this.#end(next, lossOf(next, gap.error));
    return false;
  }

  #end(chunk: Chunk, loss: Loss | undefined): void {
    chunk.written?.resolve();
    if (loss === undefined) return;
    const open = this.#gap;
    this.#lostLines += loss.lines;
    this.#gap = {
      lines: (open?.lines ?? 0) + loss.lines,
      since: open?.since ?? new Date().toISOString(),
      error: loss.error,
    };
    if (open === undefined && this.#paused?.gap === undefined) this.#options.warn(loss.error);
  }

  #schedule(): void {
    const isBehind = this.#paused !== undefined || this.#backlog.chunks.length > 0;
    if (!isBehind && this.#gap === undefined && this.#timer === undefined && !this.#isClosed) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (isBehind) {
      // Before all other listeners, since one of them may replace the process.
      if (!process.listeners('exit').includes(writeLastWords)) process.prependListener('exit', writeLastWords);
      behind.add(this);
      this.#endLongWaits();
      const resume = () => this.resume();
      this.#timer = (this.#isStuck ? setTimeout(resume, stuckPollMs) : setTimeout(resume, slowPollMs)).unref();
      return;
    }
    behind.delete(this);
    if (this.#isClosed) this.#output.close();
    else if (this.#gap !== undefined) this.#timer = setTimeout(() => this.resume(), retryMs).unref();
  }

  #endLongWaits(): void {
    const dueMs = this.#isStuck ? Number.POSITIVE_INFINITY : performance.now() - waitMsMax;
    for (const chunk of [this.#paused?.chunk, ...this.#backlog.chunks]) {
      if (chunk === undefined) continue;
      if (chunk.sinceMs > dueMs) return;
      chunk.written?.resolve();
    }
  }
}

function lossOf({ text }: Chunk, error: string): Loss {
  return { lines: text.split('\n').length - 1, error };
}
