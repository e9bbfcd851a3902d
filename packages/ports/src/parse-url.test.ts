import { expect, it } from 'vitest';
import { parseUrl } from './parse-url.ts';

it('gives the host as a connection needs it', () => {
  expect(parseUrl('https://[fe80::1%25eth0.7]:2380')).toEqual({
    protocol: 'https:',
    host: 'fe80::1%eth0.7',
    port: '2380',
    pathname: '/',
  });
  expect(['http://[::1]:1', 'http://a.test:1', 'http://[a%25b]:1'].map((url) => parseUrl(url)?.host)).toEqual([
    '::1',
    'a.test',
    undefined,
  ]);
});
