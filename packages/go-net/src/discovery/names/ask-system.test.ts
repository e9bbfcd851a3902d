import { expect, it } from 'vitest';
import { systemLookups, whomToAsk } from './ask-system.ts';

const fedora = 'files myhostname mdns4_minimal resolve dns';

it.each([
  ['db.example', 'files dns', 'dns'],
  ['db.example', fedora, 'dns'],
  ['etcd.svc.cluster.local', fedora, 'dns'],
  ['pi2.local', fedora, 'system dns'],
  ['me', fedora, 'system dns'],
  ['db', fedora, 'dns system'],
  ['db.example', 'files ldap dns', 'dns system'],
  ['db.example', 'files nis', 'system'],
  ['127.1', 'files dns', 'system'],
])('%s with the sources %s: %s', (name, sources, asked) => {
  expect(whomToAsk(name, sources.split(' '), 'me').join(' ')).toBe(asked);
});

it('looks up only one name at a time that has failed before', async () => {
  const asked: string[] = [];
  const lookUp = systemLookups((host) => {
    if (asked.push(host) <= 2) return Promise.reject(new Error('gone'));
    return host === 'ok' ? Promise.resolve([{ address: '10.0.0.1' }]) : new Promise(() => {});
  });
  await Promise.allSettled([lookUp('a'), lookUp('b')]);
  void Promise.all([lookUp('a'), lookUp('b')]);
  expect(await lookUp('ok')).toEqual(['10.0.0.1']);
  expect(asked.slice(2).sort()).toEqual(['a', 'ok']);
});
