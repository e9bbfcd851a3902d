import { expect, it } from 'vitest';
import { commandWith } from './commands.ts';

it.each([
  ['db1:2379', 'env -u ETCDCTL_ENDPOINTS quoratectl --endpoints db1:2379 defrag'],
  [undefined, 'quoratectl defrag'],
])('for the endpoint %s, the command is %s', (endpoint, expected) => {
  expect(commandWith({ commandPrefix: ['env', '-u', 'ETCDCTL_ENDPOINTS'] }, 'defrag', endpoint)).toBe(expected);
});
