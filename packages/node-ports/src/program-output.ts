import { isatty } from 'node:tty';
import { getSystemErrorMap } from 'node:util';
import { lastWords } from './blocking-calls.ts';
import { endBySignal } from './end-by-signal.ts';

const columnsDefault = 80;
const failedStatus = 1;

/** How long the reader may take for the rest of the output after the program was asked to stop, in milliseconds. */
const restMsMax = 1_000;

/** What `writeSync` and streams report when the reader of a pipe or a socket is gone. */
const readerIsGone = new Set(['EPIPE', 'ECONNRESET']);

/**
 * Standard output (1) or standard error (2) of a program. Nothing is lost if the reader is slow, as long as the program
 * waits for `flushed` before it exits. If the reader has closed the output, as `head` does, the program ends by SIGPIPE
 * like any other. If standard output cannot be written, e.g. to a full disk, the program says why and fails.
 */
export class ProgramOutput {
  readonly isTerminal: boolean;
  readonly #descriptor: 1 | 2;
  readonly #isFile: boolean;
  #opened: NodeJS.WriteStream | undefined;
  readonly #interrupted: AbortSignal | undefined;
  #taken: Promise<void> | undefined;

  /** @param interrupted fires when the program is asked to stop. From then on, it does not wait long for the reader */
  constructor(descriptor: 1 | 2, interrupted?: AbortSignal) {
    this.#descriptor = descriptor;
    this.#interrupted = interrupted;
    this.isTerminal = isatty(descriptor);
    this.#isFile = !this.isTerminal && isFile(descriptor);
  }

  /**
   * Undefined for files, because Node's own stream for them ignores that a file may take only a part of the data.
   * Opened on demand, because most commands write to only one of the two outputs.
   */
  get #stream(): NodeJS.WriteStream | undefined {
    if (this.#isFile || this.#opened !== undefined) return this.#opened;
    this.#opened = this.#descriptor === 1 ? process.stdout : process.stderr;
    this.#opened.on('error', (error) => this.#fail(error));
    return this.#opened;
  }

  /** Width of the terminal in characters. */
  get columns(): number {
    // Terminals that do not know their size report 0.
    return this.#stream?.columns || columnsDefault;
  }

  /** Height of the terminal in lines, if it is known. */
  get rows(): number | undefined {
    return this.#stream?.rows || undefined;
  }

  write(data: string | Uint8Array): void {
    const stream = this.#stream;
    if (stream === undefined) {
      this.#writeNow(data);
      return;
    }
    this.#taken = new Promise((resolve) => {
      stream.write(data, () => resolve());
    });
  }

  /** Resolves once the reader has taken everything. Long outputs wait for this after every part, to save memory. */
  async flushed(): Promise<void> {
    if (this.#taken !== undefined) await this.#patiently(this.#taken);
  }

  async #patiently(taken: Promise<void>): Promise<void> {
    const interrupted = this.#interrupted;
    let timer: NodeJS.Timeout | undefined;
    const limit = () => {
      timer = setTimeout(() => process.exit(failedStatus), restMsMax);
    };
    if (interrupted?.aborted) limit();
    else interrupted?.addEventListener('abort', limit, { once: true });
    await taken;
    interrupted?.removeEventListener('abort', limit);
    clearTimeout(timer);
  }

  #writeNow(data: string | Uint8Array): void {
    const bytes = typeof data === 'string' ? Buffer.from(data) : data;
    try {
      for (let position = 0; position < bytes.length;)
        position += lastWords.writeSync(this.#descriptor, bytes, position);
    } catch (error) {
      this.#fail(error as NodeJS.ErrnoException);
    }
  }

  #fail({ code = '', errno = 0, message }: NodeJS.ErrnoException): void {
    if (readerIsGone.has(code)) endBySignal('SIGPIPE');
    // Without standard error, there is nobody to tell, and the work goes on.
    if (this.#descriptor === 2) return;
    const reason = getSystemErrorMap().get(errno)?.[1] ?? message;
    try {
      lastWords.writeSync(2, `Error: write /dev/stdout: ${reason}\n`);
    } catch {
      // Standard error is gone too.
    }
    process.exit(failedStatus);
  }
}

function isFile(descriptor: number): boolean {
  try {
    const stats = lastWords.fstatSync(descriptor);
    return stats.isFile() || stats.isCharacterDevice();
  } catch {
    return false;
  }
}
