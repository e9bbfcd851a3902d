import { expect, it } from 'vitest';
import { createCertificate, nameOf, signatureAlgorithm, signElement, toPem } from './der/create-certificate.ts';
import { der, derTime, derUnsigned, tag } from './der/der.ts';
import { DerError } from './der/read-der.ts';
import { bytesOf, pemBlocks } from './pem.ts';
import { readRevocationLists } from './revocation-list.ts';

const now = new Date();
const { certificate, privateKey } = createCertificate({ hosts: [], notBefore: now, notAfter: now });

function listOf(...serials: readonly number[]): Buffer {
  const entries = serials.map((serial) => der(tag.sequence, derUnsigned(Buffer.from([serial])), derTime(now)));
  const fields = [signatureAlgorithm(), nameOf(undefined, 'ca'), derTime(now)];
  return signElement(
    der(tag.sequence, ...fields, ...(entries.length > 0 ? [der(tag.sequence, ...entries)] : [])),
    privateKey,
  );
}

const lists = [listOf(1, 0xab), listOf(), listOf(3)];
const pem = lists.map((list) => toPem('X509 CRL', list)).join('');
const read = (file: string | Buffer) => [...readRevocationLists(Buffer.from(file))];

it.each([
  ['DER', Buffer.concat(lists)],
  ['PEM', pem],
  ['PEM beside a certificate', certificate + pem],
  ['PEM with a byte order mark, spaces and blank lines', `\ufeff${pem.replaceAll('\n', ' \r\n\r\n')}`],
])('every list in a file counts: %s', (_title, file) => {
  expect(read(file)).toEqual(['1', 'AB', '3']);
});

it.each([
  ['nothing', ''],
  ['a last block that is cut off', pem.slice(0, -30)],
  ['a first block that lacks its beginning', pem.slice(30)],
  ['an empty block', pem + toPem('X509 CRL', Buffer.alloc(0))],
  ['DER that is cut off', Buffer.concat(lists).subarray(0, -1)],
  ['DER after PEM', Buffer.concat([Buffer.from(pem), listOf(4)])],
  ['a certificate', certificate],
  ['a certificate in DER', Buffer.concat(pemBlocks(certificate).map(bytesOf))],
])('a file with %s is refused', (_title, file) => {
  expect(() => read(file)).toThrow(DerError);
});
