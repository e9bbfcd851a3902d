import { visibleText } from '@quorate/go-text';
import type { CtlOutput } from '../ctl-io.ts';
import type { ReadObject } from '../format/object-reader.ts';
import { hexBytes } from '../text/hex-bytes.ts';
import { visibleKey } from '../text/visible-key.ts';

/**
 * A piece of output: text, raw bytes, or a function that makes it when it is printed. Use the latter for everything
 * that can be long, so that the whole output never exists in memory.
 */
export type OutputPart = string | Uint8Array | Colour | Name | (() => string | Iterable<string>);

/** Changes the colour of what follows, on terminals only. */
export class Colour {
  static readonly red = new Colour('\u001b[31m');
  static readonly green = new Colour('\u001b[32m');
  static readonly plain = new Colour('\u001b[0m');

  readonly sequence: string;

  private constructor(sequence: string) {
    this.sequence = sequence;
  }
}

/** A name or a key. On terminals it stays in its line, so that it cannot pose as two. */
export class Name {
  readonly text: string | Uint8Array;

  constructor(text: string | Uint8Array) {
    this.text = text;
  }
}

/** The size from which collected parts are printed together, in bytes: as much as a pipe takes at once. */
const chunkBytesMin = 64 * 1024;

/** Collects the output of a command. Keys and values are written as raw bytes. */
export class TextWriter {
  readonly #parts: OutputPart[] = [];
  /** Whether to show keys and values as `\x66\x6f`, and ids as hexadecimal numbers. */
  readonly isHex: boolean;

  constructor(isHex = false) {
    this.isHex = isHex;
  }

  /** Adds text or raw bytes. */
  put(...parts: readonly OutputPart[]): void {
    for (const part of parts) this.#parts.push(part);
  }

  /** Adds a line of text or raw bytes. */
  line(...parts: readonly OutputPart[]): void {
    this.put(...parts, '\n');
  }

  /** Adds a line with a key. */
  keyLine(key: Uint8Array): void {
    this.line(this.isHex ? () => hexBytes(key) : new Name(key));
  }

  /** Adds a line with a value. */
  bytesLine(bytes: Uint8Array): void {
    this.line(this.isHex ? () => hexBytes(bytes) : bytes);
  }

  /** Prints everything added so far. Waits for a slow reader. Terminals get Kubernetes objects as YAML. */
  async printTo(output: CtlOutput): Promise<void> {
    const objects = output.isTerminal ? await import('../format/object-reader.ts') : undefined;
    const read = await objects?.objectReader(this.#parts);
    for (const chunk of this.#chunks(output.isTerminal, read)) {
      output.write(chunk);
      await output.flushed?.();
    }
  }

  /** Yields everything added so far, in chunks that are worth a write. */
  *#chunks(isForTerminal: boolean, read?: ReadObject): Generator<Uint8Array, void, undefined> {
    let chunk: Uint8Array[] = [];
    let length = 0;
    for (const part of this.#parts) {
      const shown = part instanceof Uint8Array ? (read?.(part) ?? part) : part;
      for (const piece of piecesOf(shown, isForTerminal)) {
        const bytes = typeof piece === 'string' ? Buffer.from(piece) : piece;
        // The end of a line is printed with it: `head -c` takes a value and leaves, and nothing may come after that.
        if (length >= chunkBytesMin && piece !== '\n') {
          yield Buffer.concat(chunk, length);
          chunk = [];
          length = 0;
        }
        chunk.push(bytes);
        length += bytes.length;
      }
    }
    if (length > 0) yield Buffer.concat(chunk, length);
  }
}

function* piecesOf(part: OutputPart, isForTerminal: boolean): Generator<string | Uint8Array, void, undefined> {
  if (part instanceof Colour) {
    if (isForTerminal) yield part.sequence;
    return;
  }
  if (part instanceof Name) {
    yield isForTerminal ? visibleKey(part.text) : part.text;
    return;
  }
  const made = typeof part === 'function' ? part() : part;
  const pieces = typeof made === 'string' || made instanceof Uint8Array ? [made] : made;
  for (const piece of pieces) yield isForTerminal ? visibleText(piece) : piece;
}
