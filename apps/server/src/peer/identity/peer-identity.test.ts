import { expect, it } from 'vitest';
import { announcedKinds, outdatedEtcd } from './peer-identity.ts';

it('a member that announces nothing runs etcd, also if a proxy has replaced its user agent', () => {
  expect(announcedKinds({ 'user-agent': 'Go-http-client/1.1', 'x-server-version': '3.7.4' })).toBe('etcd');
  expect(announcedKinds({ 'x-server-version': '3.7.1' })).toBe('etcd');
  expect(announcedKinds({ 'x-quorate-entries': 'a,b' })).toEqual(new Set(['a', 'b']));
  expect(announcedKinds({ 'x-quorate-entries': '', 'user-agent': 'Go-http-client/1.1' })).toEqual(new Set());
});

it('an etcd is outdated by its patch release, and a Quorate member never is', () => {
  const of = (version: string) => outdatedEtcd({ 'user-agent': 'Go-http-client/1.1', 'x-server-version': version });
  expect(of('3.6.4')).toEqual({ version: '3.6.4', wanted: '3.6.14' });
  expect(of(`3.6.4-${'x'.repeat(1000)}`)).toEqual(of('3.6.4'));
  expect(['3.5.35', '3.6.13', '3.7.0'].map((version) => of(version)?.wanted)).toEqual(['3.5.36', '3.6.14', '3.7.1']);
  expect(['3.5.36', '3.6.14', '3.7.1', '3.8.0', ''].filter(of)).toEqual([]);
  expect(outdatedEtcd({ 'x-quorate-entries': '', 'x-server-version': '3.5.0' })).toBeUndefined();
});
