import { expect, it } from 'vitest';
import { parseArguments } from './parse-arguments.ts';

/** What a program with the flags --name, -n and --quiet, -q reads from a line: its flags, other words and errors. */
function read(line: string, hasShortFlags: boolean): unknown {
  const known = ['name', 'quiet'];
  const given: string[] = [];
  try {
    const { args, argsBeforeDash, wantsHelp } = parseArguments<string>(line.split(' '), {
      find: (name) => known.find((flag) => flag === name),
      ...(hasShortFlags && { findShort: (letter) => known.find((flag) => flag[0] === letter) }),
      isSwitch: (flag) => flag === 'quiet',
      set: (flag, value) => given.push(`${flag}=${value}`),
      refuse(message) {
        throw new Error(message);
      },
    });
    return [
      ...given,
      '|',
      ...args,
      ...(argsBeforeDash === undefined ? [] : [argsBeforeDash]),
      ...(wantsHelp ? ['?'] : []),
    ].join(' ');
  } catch (error) {
    return (error as Error).message;
  }
}

it.each([
  ['-name a --name=b --quiet --quiet=false', 'name=a name=b quiet=true quiet=false |'],
  ['--name -x -quiet rest --name', 'name=-x quiet=true | rest --name'],
  ['-quiet -- -name', 'quiet=true | -name 0'],
  ['- -quiet', '| - -quiet'],
  ['-name= -name', 'flag needs an argument: -name'],
  ['---name', 'bad flag syntax: ---name'],
  ['-=a', 'bad flag syntax: -=a'],
])('the server reads "%s" as %s', (line, result) => {
  expect(read(line, false)).toBe(result);
});

it.each([
  ['--name a b --name=b=c --quiet c', 'name=a name=b=c quiet=true | b c'],
  ['-qna -n=b -n c', 'quiet=true name=a name=b name=c |'],
  ['a - -- --name', '| a - --name 2'],
  ['a --help --nope', '| a ?'],
  ['-qh', 'quiet=true | ?'],
  ['-qx', "unknown shorthand flag: 'x' in -qx"],
  ['-qn', "flag needs an argument: 'n' in -qn"],
  ['--name', 'flag needs an argument: --name'],
  ['--toString', 'unknown flag: --toString'],
  ['--=a', 'bad flag syntax: --=a'],
])('other programs read "%s" as %s', (line, result) => {
  expect(read(line, true)).toBe(result);
});
