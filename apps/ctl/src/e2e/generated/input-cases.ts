import type { Chooser } from '../harness.ts';
import { type Bytes, type Case, storedKeys, storedValues, utf8 } from './case.ts';
import { anyBytes, anyKey, anyLease, anyNumber, anyValue, literal, typedWord } from './words.ts';

const some = (choose: Chooser, percent: number, words: readonly Bytes[]) => words.filter(() => choose.percent(percent));

/** A `get`, `put` or `del`, as words. */
function operation(choose: Chooser): Bytes[] {
  const key = anyKey(choose);
  const range = choose.oneOf([[], [], ['--prefix'], ['--from-key'], [anyKey(choose)]]);
  const numbers = ['limit', 'min-mod-rev', 'max-mod-rev', 'min-create-rev', 'max-create-rev'];
  const getFlags = [...numbers.map((name) => `--${name}=${anyNumber(choose)}`), '--keys-only', '--order=descend'];
  const revision = `--rev=${choose.oneOf(['0', '-1', '9223372036854775807', '9007199254740993'])}`;
  const putFlags = [`--lease=${anyLease(choose)}`, '--prev-kv'];
  return choose.weighted([
    [5, ['put', key, anyValue(choose), ...some(choose, 20, putFlags)]],
    [3, ['get', key, ...range, ...some(choose, 12, [...getFlags, revision])]],
    [2, ['del', key, ...range, '--range', ...some(choose, 40, ['--prev-kv'])]],
  ]);
}

function format(choose: Chooser): Bytes[] {
  return choose.oneOf([[], [], ['--hex'], ['-w', 'json'], ['-wfields'], ['--write-out=fields', '--hex']]);
}

/** Cuts the input anywhere, also within a character. */
function inParts(choose: Chooser, input: Bytes): Bytes[] {
  const at = choose.below(input.length + 1);
  return [input.slice(0, at), input.slice(at)];
}

export function commandLine(choose: Chooser): Case {
  const words = operation(choose).map((word) => word.replaceAll('\0', ''));
  const readsValue = words[0] === 'put' && choose.percent(25);
  const limits = ['request', 'recv'].map(
    (name) => `--max-${name}-bytes=${choose.oneOf(['-1', '9223372036854775807'])}`,
  );
  const args = [...format(choose), ...some(choose, 5, limits), ...(readsValue ? words.toSpliced(2, 1) : words)];
  return { args, input: inParts(choose, anyValue(choose)) };
}

export function leaseCommand(choose: Chooser): Case {
  const id = ['--', anyLease(choose)];
  const words = choose.oneOf([
    ['list'],
    ['revoke', ...id],
    ['timetolive', '--keys', ...id],
    ['keep-alive', '--once', ...id],
    ['grant', choose.oneOf(['9223372036854775807', '9223372036854775808', '9000000001', '1.5', '0x10'])],
  ]);
  return { args: [...format(choose), 'lease', ...words] };
}

function comparison(choose: Chooser): Bytes {
  const index = choose.below(storedKeys.length);
  const key = choose.percent(85) ? (storedKeys[index] ?? '') : anyBytes(choose);
  const value = choose.percent(75) ? (storedValues[index % storedValues.length] ?? '') : anyBytes(choose);
  const target = choose.oneOf(['value', 'value', 'value', 'val', 'mod', 'm', 'create', 'c', 'version', 'ver']);
  const quoted = (bytes: Bytes) =>
    /^[ -_a-~]*$/.test(bytes) && choose.percent(15) ? `\`${bytes}\`` : literal(choose, bytes);
  const space = () => choose.oneOf([' ', ' ', ' ', '  ', '\t', utf8('\u3000')]);
  const right = quoted(target.startsWith('val') ? value : anyNumber(choose));
  const name = choose.percent(2) ? choose.oneOf(['Value', 'constructor', '']) : target;
  return `${name}(${quoted(key)})${space()}${choose.oneOf(['=', '=', '=', '!=', '<', '>'])}${space()}${right}`;
}

function typedLine(choose: Chooser, words: readonly Bytes[]): Bytes {
  return words.map((word) => typedWord(choose, word)).join(choose.oneOf([' ', ' ', '\t', '  ']));
}

export function transaction(choose: Chooser): Case {
  const padding = () => (choose.percent(75) ? '' : utf8(choose.oneOf([' ', '  \t', '\u3000', '\u0085', '\v'])));
  const end = choose.oneOf(['\n', '\n', '\r\n']);
  const request = () => {
    const [name = '', ...words] = operation(choose);
    return typedLine(choose, [choose.percent(8) ? choose.oneOf([name.slice(0, 1), 'set']) : name, ...words]);
  };
  const parts = [() => comparison(choose), request, request].map((line) => [
    ...choose.several(choose.below(3), line),
    '',
  ]);
  const text = parts
    .flat()
    .map((line) => padding() + line + padding() + end)
    .join('');
  const input = choose.percent(5) ? text.slice(0, choose.below(text.length)) : text;
  return { args: [...format(choose), 'txn', ...some(choose, 10, ['-i'])], input: inParts(choose, input) };
}

/** Lines that `watch -i` cannot use. */
export function wrongWatchLines(choose: Chooser): Case {
  const line = () => choose.oneOf(['', 'watch', 'watch a b --prefix', typedLine(choose, ['x', anyBytes(choose)])]);
  return { args: ['watch', '-i'], input: inParts(choose, choose.several(3, line).join('\n')) };
}

function anyPassword(choose: Chooser): string {
  const inner = choose.several(choose.below(5), () =>
    choose.oneOf(['a', '_', ' ', '-', 'é', '山', '😀', '"', '\\', '\u3000']),
  );
  return `r${inner.join('')}t`;
}

export function pipedPassword(choose: Chooser): Case {
  const isAsked = choose.percent(60);
  // Without prompts, etcdctl takes only the first word.
  const password = isAsked ? anyPassword(choose) : anyPassword(choose).replace(/\s/g, '');
  const line = () => choose.oneOf(['', ' ']) + password + choose.oneOf(['\n', '\r\n', ' \n']);
  const input = line() + (choose.percent(10) ? 'other\n' : line());
  return { args: ['user', 'passwd', 'u', `--interactive=${isAsked}`], input: inParts(choose, utf8(input)), password };
}

/** A password with mistakes that are erased again. */
export function typedPassword(choose: Chooser): Case {
  const password = anyPassword(choose);
  const slip = () => choose.oneOf(['', '', 'x\x7f', 'é\x7f', '😀\x7f', ' word\x17\x7f', '-a_b. \x17\x7f']);
  const keys = () =>
    utf8(`${choose.oneOf(['', 'wrong\x15', '\x7f'])}${[...password].map((key) => key + slip()).join('')}\r`);
  const [first, second] = [keys(), keys()];
  return {
    args: ['user', 'passwd', 'u'],
    shell: 'stty iutf8; exec "$@"',
    isAtTerminal: true,
    password,
    async meanwhile(tool) {
      await tool.printed('Password of u: ');
      tool.type(first);
      await tool.printed('confirmation: ');
      tool.type(second);
    },
  };
}
