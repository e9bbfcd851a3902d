import { badArguments, CtlError, exitCode } from '../ctl-error.ts';
import type { CtlIo } from '../ctl-io.ts';
import { readLine, trimmed } from './read-line.ts';

/** In raw mode, the only one in which Node hides the input, these arrive as characters: Ctrl-C, Ctrl-Z and Ctrl-\. */
const interrupts = '\x03\x1a\x1c';
const ends = `\r\n\x04${interrupts}`;
/** A terminal also keeps Ctrl-Q and Ctrl-S for itself. */
const unseen = `${ends}\x11\x13`;

/** What Backspace in its two forms, Ctrl-W and Ctrl-U erase. */
const erased: Readonly<Record<string, RegExp>> = {
  '\x7f': /.$/su,
  '\b': /.$/su,
  '\x17': /[\p{L}\p{N}_]*[^\p{L}\p{N}_]*$/u,
  '\x15': /.*/s,
};

/** Reads a password, after a prompt if there is one. A terminal does not show it. Spaces around it do not count. */
export async function readPassword(io: CtlIo, prompt = ''): Promise<string> {
  const stdin: CtlIo['stdin'] & { setRawMode?(isRaw: boolean): unknown } = io.stdin;
  const isRaw = prompt !== '' && stdin.setRawMode !== undefined;
  if (isRaw) stdin.setRawMode?.(true);
  io.stdout.write(prompt);
  try {
    const password = trimmed(isRaw ? edited(await readLine(io, [...Buffer.from(ends)])) : await readLine(io));
    if (!password.isWellFormed()) throw badArguments('the password is not valid UTF-8');
    return password;
  } finally {
    if (isRaw) stdin.setRawMode?.(false);
    if (prompt !== '') io.stdout.write('\n');
  }
}

/** The line that a terminal would make of these keys. After Ctrl-V, a key stands for itself. */
function edited(keys: string): string {
  return [...keys].reduce((line, key, at, all) => {
    if (all[at - 1] === '\x16') return line.slice(0, -1) + key;
    if (interrupts.includes(key)) throw new CtlError(exitCode.interrupted, 'interrupted');
    return erased[key] ? line.replace(erased[key], '') : unseen.includes(key) ? line : line + key;
  }, '');
}
