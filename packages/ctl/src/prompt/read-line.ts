import { finished } from 'node:stream';
import { losslessText } from '@quorate/go-text';
import { CtlError, exitCode } from '../ctl-error.ts';
import type { CtlIo } from '../ctl-io.ts';
import { systemReason } from '../text/system-reason.ts';
import { untilInterrupted } from './until-interrupted.ts';

/**
 * Reads a line of standard input as `losslessText`, with its line break, and leaves the rest for the next reader. At
 * the end of the input, there is no line break.
 *
 * @param ends the bytes that end a line
 * @throws {CtlError} if the input cannot be read, or if the process is asked to stop first
 */
export async function readLine(io: CtlIo, ends: readonly number[] = [0x0a]): Promise<string> {
  const { stdin } = io;
  const { promise, resolve, reject } = Promise.withResolvers<unknown>();
  const parts: Buffer[] = [];
  const take = (chunk: Uint8Array | string) => {
    const bytes = Buffer.isBuffer(chunk) ? chunk : Buffer.from(chunk);
    const length = bytes.findIndex((byte) => ends.includes(byte)) + 1;
    parts.push(bytes.subarray(0, length || undefined));
    if (length === 0) return;
    resolve(stdin.off('data', take).pause());
    if (length < bytes.length) stdin.unshift(bytes.subarray(length));
  };
  const stopWaiting = finished(stdin.on('data', take).resume(), { writable: false }, (error) =>
    error ? reject(new CtlError(exitCode.invalidInput, `read /dev/stdin: ${systemReason(error)}`)) : resolve(stdin),
  );
  await untilInterrupted(io, promise).finally(() => {
    stopWaiting();
    stdin.off('data', take).pause();
  });
  return losslessText(Buffer.concat(parts));
}

/** Removes what Go counts as space from both ends. `trim` differs in U+0085 and U+FEFF. */
export function trimmed(text: string): string {
  return text.replace(/^\p{White_Space}+|(?<!\p{White_Space})\p{White_Space}+$/gu, '');
}
