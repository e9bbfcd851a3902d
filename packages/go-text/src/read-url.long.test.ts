import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { portMax, readUrl } from './read-url.ts';

const hasGo = spawnSync('go', ['version']).status === 0;

/** Mostly one of the usual spellings of a component, and sometimes a few odd pieces. */
function component(...usual: string[]): fc.Arbitrary<string> {
  const odd = fc.constantFrom(
    ...' !"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~\t\n\0\x7faZ09é😀',
    ...['%25', '%20', '%2f', '%41', '%5B', '%c3%a9', '%4', '%zz', '::', '//', '..'],
  );
  const pieces = fc.array(fc.oneof(odd, odd, fc.constantFrom(...usual)), { minLength: 1, maxLength: 4 });
  return fc.oneof(
    { arbitrary: fc.constantFrom(...usual), weight: 6 },
    pieces.map((all) => all.join('')),
  );
}

const groups = fc.array(fc.constantFrom('', '0', 'Fe80', '1', '00001', '1.2.3.4', '01.2.3.4'), { maxLength: 9 });
const address = fc.oneof(
  component('::1', 'FE80::1', '::ffff:1.2.3.4', '1.2.3.4'),
  groups.map((all) => all.join(':')),
);
const zone = fc.oneof(
  fc.constant(''),
  component('eth0', '25', '')
    // Go would send an address with such a zone as a server name.
    .filter((name) => !name.includes('%25'))
    .map((name) => `%25${name}`),
);
const host = fc.oneof(
  component(
    '',
    'a',
    'DB.test',
    'db.ns.svc.',
    'a..',
    'etcd.1',
    '123456789012',
    '0x7f.1',
    '10.0.0.1',
    '10.0.0.01',
    '1.2.3.4.',
    '256.1.1.1',
    'a_b',
    'bücher',
  ),
  fc.tuple(address, zone).map((parts) => `[${parts.join('')}]`),
);
const url = fc
  .tuple(
    fc.constantFrom('', '', ' ', '\n\u00a0'),
    component('http://', 'https://', 'HTTP://', 'https://', 'unix://', 'unixs://', 'unix:', 'http:', 'ftp://', ''),
    fc.oneof(
      { arbitrary: fc.constant(''), weight: 5 },
      component('me', 'me:secret').map((user) => `${user}@`),
    ),
    host,
    component(':2380', ':2380', ':80', ':443', ':02380', ':0', ':99999', ':', ''),
    component('', '', '', '', '', '/', '/run/my etcd.sock', '?', '?a=b', '#', '#top'),
    fc.constantFrom('', '', ' ', '\r\n'),
  )
  .map((parts) => parts.join(''));

function ours(given: string) {
  const url = readUrl(given);
  if (typeof url === 'string' || url.refusal !== undefined) return null;
  const { text, host, port, serverName, socketPath } = url;
  return socketPath === undefined
    ? { text, host, port: Math.min(port, portMax + 1), serverName }
    : { text, socketPath };
}

it.runIf(hasGo)('URLs are refused, spelt, dialled and named in handshakes as by Go', { timeout: 120_000 }, async () => {
  const urls = await fc.sample(url, { numRuns: process.env.QUORATE_CASES === 'many' ? 300_000 : 10_000 });
  const program = join(import.meta.dirname, 'testdata/read-url.go');
  const options = { input: JSON.stringify(urls), encoding: 'utf8', maxBuffer: 1 << 28 } as const;
  const go: unknown[] = JSON.parse(execFileSync('go', ['run', program], options));
  // Go's HTTP client converts international names itself, with a package that programs cannot import.
  const keysOf = (value: unknown) =>
    Object.keys(value ?? {}).filter((key) => !/^(host|serverName)$/.test(key) || !/[^ -~]/.test(Object(value).host));
  const isAlike = (go: unknown, ours: unknown) => JSON.stringify(go, keysOf(go)) === JSON.stringify(ours, keysOf(go));
  const all = urls.map((given, index) => ({ given, go: go[index], ours: ours(given) }));
  expect(all.filter(({ go, ours }) => !isAlike(go, ours)).slice(0, 10)).toEqual([]);
  expect(go.filter(Boolean).length / urls.length).toBeGreaterThan(0.1);
});
