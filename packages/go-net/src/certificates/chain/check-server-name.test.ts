import { X509Certificate } from 'node:crypto';
import { expect, it } from 'vitest';
import { alternativeNames, general, makeCertificate } from '../testdata/make-certificate.ts';
import { checkServerName, listsHost } from './check-server-name.ts';

const certificate = (name: string, ...hosts: string[]) => new X509Certificate(makeCertificate({ name, hosts }).pem);

it.each([
  ['db.example.com', 'db.example.com', true],
  ['DB.example.com', 'db.EXAMPLE.com.', true],
  ['*.example.com', 'db.example.com', true],
  ['*.example.com', 'a.db.example.com', false],
  ['*.example.com', 'example.com', false],
  ['*.internal', 'db.internal', true],
  ['*', 'db', false],
  ['db*.example.com', 'db1.example.com', false],
  ['*1.example.com', 'db1.example.com', false],
  ['db.example.com.', 'db.example.com', false],
  ['db.example.com.', 'db.example.com.', true],
  ['k.example.com', '\u212a.example.com', false],
  ['127.0.0.1', '127.0.0.1', true],
  ['127.0.0.1', '127.0.0.2', false],
  ['db.example.com', '127.0.0.1', false],
])('a certificate for %s and the host %s: %s', (name, host, isValid) => {
  expect(checkServerName(host, certificate('x', name).toLegacyObject()) === undefined).toBe(isValid);
  expect(listsHost(certificate('x', name), host)).toBe(isValid);
});

it('a common name counts only for servers without alternative names', () => {
  expect(checkServerName('db', certificate('db').toLegacyObject())).toBeUndefined();
  expect(listsHost(certificate('db'), 'db')).toBe(false);
  expect(checkServerName('db', certificate('db', 'other').toLegacyObject())?.message).toBe(
    'x509: certificate is valid for other, not db',
  );
});

it.each([
  ['an address', [general.address(10, 0, 0, 1)]],
  ['an e-mail address', [general.email('a@team.test')]],
  ['a URI', [general.uri('spiffe://team.test/a')]],
  ['an empty list', []],
])('a common name does not count beside %s', (_, names) => {
  const { pem } = makeCertificate({ name: 'localhost', hosts: [], more: [alternativeNames(...names)] });
  expect(checkServerName('localhost', new X509Certificate(pem).toLegacyObject())?.message).toBe(
    'x509: certificate is not valid for any names, but wanted to match localhost',
  );
});

it.each([
  ['*.example.com', 'db1.example.com', true],
  ['db*.example.com', 'db1.example.com', false],
  ['db1.example.com.', 'db1.example.com', false],
  ['127.0.0.1', '127.0.0.1', false],
])('the common name %s and the host %s: %s', (name, host, isValid) => {
  expect(checkServerName(host, certificate(name).toLegacyObject()) === undefined).toBe(isValid);
});
