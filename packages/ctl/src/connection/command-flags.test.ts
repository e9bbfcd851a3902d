import { expect, it } from 'vitest';
import type { CommandContext } from '../command-spec.ts';
import { commandFlags, commandPrefix } from './command-flags.ts';

it('repeats the flags for TLS and the user, but not the password', () => {
  const flags = { string: (name: string) => `${name}.pem`, bool: () => false };
  const settings = { endpoints: 'https://db1:2379', credentials: { username: 'ann', password: 'secret' } };
  expect(commandFlags({ flags } as unknown as CommandContext, settings).join(' ')).toBe(
    '--cacert cacert.pem --cert cert.pem --key key.pem --user ann',
  );
});

it.each([
  [{}, ''],
  [{ ETCDCTL_PASSWORD: 'secret', ETCDCTL_CERT: 'unused.pem' }, ''],
  [{ ETCDCTL_ENDPOINTS: '', ETCDCTL_USER: 'ann:secret' }, 'env -u ETCDCTL_ENDPOINTS -u ETCDCTL_USER'],
])('with the variables %j, a command begins with %j', (env, expected) => {
  const context = { io: { env }, tool: { environmentPrefix: 'ETCDCTL' } } as unknown as CommandContext;
  expect(commandPrefix(context, ['--user', 'ann']).join(' ')).toBe(expected);
});
