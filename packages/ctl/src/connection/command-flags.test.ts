import { expect, it } from 'vitest';
import type { CommandContext } from '../command-spec.ts';
import { commandWords } from './command-flags.ts';

const settings = { endpoints: 'https://db1:2379', credentials: { username: 'ann', password: 'secret' } };
const contextWith = (env: object, string: (name: string) => string) =>
  ({
    flags: { string, bool: () => false },
    io: { env },
    tool: { environmentPrefix: 'ETCDCTL' },
  }) as unknown as CommandContext;

it('repeats the flags for TLS and the user, but not the password', () => {
  const context = contextWith({}, (name) => `${name}.pem`);
  expect(commandWords(context, settings).commandFlags.join(' ')).toBe(
    '--cacert cacert.pem --cert cert.pem --key key.pem --user ann',
  );
});

it.each([
  [{}, ''],
  [{ ETCDCTL_DISCOVERY_SRV: 'example.org' }, 'env -u ETCDCTL_DISCOVERY_SRV'],
  [{ ETCDCTL_WRITE_OUT: 'json' }, 'env -u ETCDCTL_WRITE_OUT'],
  [{ ETCDCTL_PASSWORD: 'secret', ETCDCTL_CERT: 'unused.pem' }, ''],
  [{ ETCDCTL_ENDPOINTS: '', ETCDCTL_USER: 'ann:secret' }, 'env -u ETCDCTL_ENDPOINTS -u ETCDCTL_USER'],
])('with the variables %j, a command begins with %j', (env, expected) => {
  const context = contextWith(env, () => '');
  expect(commandWords(context, settings).commandPrefix.join(' ')).toBe(expected);
});
