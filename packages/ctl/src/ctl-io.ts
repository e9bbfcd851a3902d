import type { Readable } from 'node:stream';
import { losslessBytes, visibleText } from '@quorate/go-text';

/** An output stream of a tool. */
export interface CtlOutput {
  /** Whether it is a terminal, so that progress bars and colours make sense. */
  readonly isTerminal: boolean;
  /** Width of the terminal in characters. */
  readonly columns: number;
  /** Height of the terminal in lines, if it is known. */
  readonly rows?: number | undefined;
  write(data: string | Uint8Array): void;
  /** Resolves once everything written has been taken. Leave it out if `write` takes everything at once. */
  flushed?(): Promise<void>;
}

/** Writes text that contains keys, values or names. A terminal gets it escaped; pipes and files get it as it is. */
export function writeText(output: CtlOutput, text: string): void {
  output.write(output.isTerminal ? visibleText(text) : text.isWellFormed() ? text : losslessBytes(text));
}

/** Drops everything. */
export const noOutput: CtlOutput = { isTerminal: false, columns: 0, write() {} };

/** The parts of the process that a tool uses. */
export interface CtlIo {
  readonly stdin: Readable & { readonly isTTY?: boolean };
  readonly stdout: CtlOutput;
  readonly stderr: CtlOutput;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The descriptors above 2 that the process has inherited, and passes on to the commands that it runs. */
  readonly descriptors?: readonly number[];
  /** Fires when the process is asked to stop. */
  readonly interrupted: AbortSignal;
}
