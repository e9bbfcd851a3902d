import { doubleQuoted, goUnquote } from '@quorate/go-text';
import { CtlError, exitCode } from '../../ctl-error.ts';

/** Only spaces of ASCII end a word. As in etcdctl, a quote that is never closed is skipped. */
const word = new RegExp(String.raw`${doubleQuoted}|'[^']*'|(?!["'])[^ \t\n\f\r]+`, 'g');

/** Splits a line of `txn` or `watch -i` into words. Those in double quotes have Go's escapes. */
export function argify(line: string): string[] {
  return (line.match(word) ?? []).map((typed) => {
    const text = typed.startsWith('"') ? goUnquote(typed) : typed.replace(/^'(.*)'$/s, '$1');
    if (text !== undefined) return text;
    throw new CtlError(exitCode.invalidInput, 'invalid syntax', `Write each backslash in ${typed} twice.`);
  });
}
