import { CtlError, exitCode } from '../ctl-error.ts';
import { type CtlIo, writeText } from '../ctl-io.ts';
import { readLine } from './read-line.ts';

/** Asks a question on standard error. Everything but a yes means no, and so does the end of the input. */
export async function isConfirmed(io: CtlIo, question: string): Promise<boolean> {
  writeText(io.stderr, `${question} [y/N] `);
  return /^y(es)?$/i.test((await readLine(io)).trim());
}

/**
 * Asks people at a terminal before something doubtful is written. Scripts only get a warning.
 *
 * @throws {CtlError} if they do not want to
 */
export async function requireConsent(io: CtlIo, warning: string, question: string): Promise<void> {
  if (io.stdin.isTTY !== true || !io.stderr.isTerminal) writeText(io.stderr, `${warning}\n`);
  else if (!(await isConfirmed(io, question))) throw new CtlError(exitCode.error, 'nothing was written');
}
