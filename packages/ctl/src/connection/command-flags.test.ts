import { expect, it } from 'vitest';
import type { CommandContext } from '../command-spec.ts';
import { commandFlags } from './command-flags.ts';

it('repeats the flags for TLS and the user, but not the password', () => {
  const flags = { string: (name: string) => `${name}.pem`, bool: () => false };
  const settings = { endpoints: 'https://db1:2379', credentials: { username: 'ann', password: 'secret' } };
  expect(commandFlags({ flags } as unknown as CommandContext, settings).join(' ')).toBe(
    '--cacert cacert.pem --cert cert.pem --key key.pem --user ann',
  );
});
