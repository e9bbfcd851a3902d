import { expect, it } from 'vitest';
import { parseDnsSettings, parseHosts, parseSources } from './system-files.ts';

it('reads hosts files as people write them', () => {
  const text =
    '\uFEFF10.0.0.1\tDB1.test. db1 # old\r\n# 10.0.0.2 no\nrubbish x\n FD00:0::0001 six\r\n::ffff:10.0.0.3 m';
  const { names, addresses } = parseHosts(text);
  expect(Object.fromEntries(names)).toEqual({ '10.0.0.1': ['db1.test', 'db1'], 'fd00::1': ['six'], '10.0.0.3': ['m'] });
  expect(addresses.get('db1')).toEqual(['10.0.0.1']);
});

it('takes the last time limit, within the bounds of the C library', () => {
  expect(parseDnsSettings('')).toMatchObject({ timeoutMs: 5_000, attempts: 2 });
  const text = 'options timeout:1 attempts:0\noptions rotate timeout:99 # timeout:2\n';
  expect(parseDnsSettings(text)).toMatchObject({ timeoutMs: 30_000, attempts: 1 });
});

it('reads the sources of host names without their actions', () => {
  expect(parseSources('passwd: sss\nhosts:  files mdns4 [NOTFOUND=return] dns # nis\n')).toEqual([
    'files',
    'mdns4',
    'dns',
  ]);
  expect(parseSources('')).toEqual(['files', 'dns']);
});

it('reads the servers and how to ask them', () => {
  const text =
    '\uFEFFnameserver 10.0.0.1\r\n#nameserver 10.0.0.2\nnameserver dns.test\n nameserver\tfe80::1%eth0 # near\n';
  expect(parseDnsSettings(`${text}options rotate use-vc\n`)).toMatchObject({
    servers: ['10.0.0.1:53', '[fe80::1%eth0]:53'],
    timeoutMs: 5_000,
    rotates: true,
    usesTcp: true,
  });
  expect(parseDnsSettings('')).toMatchObject({ servers: ['127.0.0.1:53', '[::1]:53'], rotates: false, usesTcp: false });
});
