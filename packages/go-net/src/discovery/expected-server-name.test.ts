import { expect, it } from 'vitest';
import { expectedServerName } from './expected-server-name.ts';

const expected = (hosts: readonly string[], domain = 'example.com') => {
  const endpoints = hosts.map((host) => ({ url: host, secure: true, host, port: 1, priority: 0, weight: 0 }));
  return expectedServerName(endpoints, domain);
};

it('is the name of each host if all are in the domain', () => {
  expect(expected(['m1.example.com', 'M2.Example.com', 'example.com'])).toBeUndefined();
  expect(expected(['m1.example.com'], 'Example.COM.')).toBeUndefined();
});

it('is the domain if a host is outside', () => {
  expect(expected(['m1.example.com', 'm2.example.org'])).toBe('example.com');
  expect(expected(['evilexample.com'])).toBe('example.com');
});
