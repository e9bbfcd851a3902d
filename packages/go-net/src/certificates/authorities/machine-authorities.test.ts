import { X509Certificate } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { certificateFacts } from '../chain/certificate-facts.ts';
import { makeCertificate } from '../testdata/make-certificate.ts';
import { readMachineAuthorities } from './machine-authorities.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-authorities-'));
afterAll(() => rmSync(folder, { recursive: true }));

const made = ['first', 'second', 'third'].map((name) => makeCertificate({ name, authority: true }));
const [first = '', second = '', third = ''] = made.map(({ pem }) => pem);

/** The names of those of the three that are trusted with these variables. */
function trusted(env: Readonly<Record<string, string>>): string[] {
  const authorities = readMachineAuthorities(env);
  return made.flatMap(({ name, pem }) => (authorities.has(certificateFacts(new X509Certificate(pem))) ? [name] : []));
}

function write(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

it('the variables of OpenSSL and Node.js name files and folders', () => {
  const bundle = write('bundle.pem', `a comment\n${first}${second.replace(/[A-Za-z]{9}/, 'malformed')}`);
  const nested = join(folder, 'nested');
  mkdirSync(nested);
  writeFileSync(join(nested, 'second.pem'), second);
  symlinkSync('second.pem', join(nested, '1234abcd.0'));
  expect(trusted({ SSL_CERT_FILE: bundle, SSL_CERT_DIR: join(folder, 'nowhere') })).toEqual(['first']);
  expect(trusted({ SSL_CERT_FILE: bundle, SSL_CERT_DIR: `${join(folder, 'nowhere')}:${nested}` })).toEqual([
    'first',
    'second',
  ]);
  expect(trusted({ SSL_CERT_FILE: bundle, NODE_EXTRA_CA_CERTS: write('extra.pem', third) })).toEqual([
    'first',
    'third',
  ]);
  expect(trusted({})).toEqual([]);
});

it('the machine trusts somebody, and only those it is told to', () => {
  expect(readMachineAuthorities({}).size).toBeGreaterThan(0);
  const empty = write('empty.pem', '');
  expect(readMachineAuthorities({ SSL_CERT_FILE: empty, SSL_CERT_DIR: join(folder, 'nowhere') }).size).toBe(0);
});
