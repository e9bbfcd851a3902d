import { expect, it } from 'vitest';
import { parseConfigFile } from '../config/config-file.ts';
import { pathInFile } from '../config/file-keys.ts';
import { type FlagName, flagDefinition, flagNames } from '../config/flags.ts';
import { openMemberFiles } from './member-files.ts';
import { checkMemberFlags, withFlags } from './member-flags.ts';

/** The value that a member reads from a file into which the flag was written. */
function readBack(name: FlagName, text: string, file = 'name: m\n'): unknown {
  const { given, notices } = parseConfigFile(withFlags(file, new Map([[name, text]])));
  expect(notices).toEqual([]);
  return flagDefinition(name).kind.parse(String(given.get(name) ?? ''));
}

it('every flag has the same value in the file as on the command line', () => {
  for (const name of flagNames.filter(pathInFile)) {
    const { kind, default: text } = flagDefinition(name);
    expect(readBack(name, text), name).toEqual(kind.parse(text));
  }
});

it.each<[FlagName, string, unknown]>([
  ['auto-compaction-retention', '1', '1'],
  ['initial-cluster-token', 'yes', 'yes'],
  ['initial-cluster-token', 'a: #b "c"', 'a: #b "c"'],
  ['initial-cluster-token', `${'a'.repeat(40)}\n \nb`, `${'a'.repeat(40)}\n \nb`],
  ['quota-backend-bytes', '0x100', 256],
  ['corrupt-check-time', '10000h', 36e9],
  ['cors', 'a,b', ['a', 'b']],
  ['peer-auto-tls', '1', true],
])('--%s=%s replaces what the file says', (name, text, value) => {
  expect(readBack(name, text, 'initial-cluster-token: old\npeer-transport-security:\n')).toEqual(value);
});

it('refuses flags that cannot be the same for all members, or that a member would refuse', async () => {
  const check = (name: FlagName, count: number) => () => checkMemberFlags(new Map([[name, 'x']]), count);
  expect(check('listen-client-urls', 1)).toThrow('--listen-client-urls cannot be passed on to all members');
  expect(check('wal-dir', 3)).toThrow('--wal-dir cannot be passed on to all members');
  expect(check('wal-dir', 1)).not.toThrow();
  expect(check('raft-read-timeout', 1)).toThrow('no key for it');
  await expect(openMemberFiles('', 1, 0, new Map([['election-timeout', '1']]))).rejects.toThrow(
    /cannot start with these flags: .*election-timeout/,
  );
});
