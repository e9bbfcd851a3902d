import { expect, it } from 'vitest';
import { readUrl, withValidBrackets } from './read-url.ts';

it.each([
  [
    ' HTTPS://DB.test.:02380\n',
    { text: 'https://DB.test.:02380', host: 'DB.test.', port: 2380, serverName: 'DB.test' },
  ],
  ['http://etcd.1:80', { text: 'http://etcd.1:80', host: 'etcd.1', serverName: 'etcd.1', refusal: undefined }],
  ['https://[fe80::1%25eth0]:1', { host: 'fe80::1%eth0', serverName: '' }],
  ['https://bücher.test:1', { text: 'https://b%C3%BCcher.test:1', host: 'xn--bcher-kva.test' }],
  ['https://10.0.0.1', { port: 443, serverName: '', refusal: expect.stringContaining('"host:port"') }],
  ['http://a:1/v3', { path: '/v3', refusal: 'URL must not contain a path: http://a:1/v3' }],
  ['unixs:///my dir/a', { text: 'unixs:///my%20dir/a', socketPath: '/my dir/a', serverName: 'localhost' }],
  ['unixs://db.test:1', { socketPath: 'db.test:1', host: 'db.test', serverName: 'db.test' }],
])('reads %j', (text, parts) => {
  expect(readUrl(text)).toMatchObject(parts);
});

it('corrects brackets', () => {
  const given = ['http://[fe80::1%eth0]:1', 'http://[fe80::1%25eth0]:1', 'http://[10.0.0.1]:1', 'unix://[a]'];
  expect(given.map(withValidBrackets)).toEqual([given[1], given[1], 'http://10.0.0.1:1', 'unix://[a]']);
});
