import { execFileSync } from 'node:child_process';
import { expect, test as it } from 'vitest';
import { shellCommand, shellWord } from './shell-word.ts';

const visible = ['', 'a b', 'db$(echo ran)', '`echo ran`', "it's", "'", '"$HOME"', "x\\'; echo ran #", '~', '*', '!!'];
const invisible = ['a\nb', '\x15echo ran\r', '\u202e', "\t'$(echo ran)"];

function readBy(shell: string, words: readonly string[]): string[] {
  const printed = execFileSync(shell, ['-c', `printf '%s\\0' ${shellCommand(...words)}`], { encoding: 'utf8' });
  return printed.split('\0').slice(0, -1);
}

it('names, paths and URLs need no quotes', () => {
  expect(shellCommand('--initial-cluster=a=http://h:1,b-2=https://h.x:2', '/var/lib/etcd')).not.toContain("'");
  expect(shellWord('db$(reboot)')).toBe("'db$(reboot)'");
});

it('a shell reads back every word as it was', () => {
  const texts = [...visible, '=ls', '@a', '{a,b}', 'http://[::1]:2380', '\u2019$(echo ran)', 'größe'];
  expect(readBy('sh', texts)).toEqual(texts);
  expect(readBy('bash', [...texts, ...invisible])).toEqual([...texts, ...invisible]);
});

it('no character is left that a terminal would act on', () => {
  expect(shellCommand(...invisible, '\udcff')).toMatch(/^[ -~]+$/);
  expect(shellWord('\udcff')).toBe(String.raw`$'\xff'`);
});
