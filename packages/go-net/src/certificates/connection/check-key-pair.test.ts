import { generateKeyPairSync } from 'node:crypto';
import { expect, it } from 'vitest';
import { usableAuthoritiesIn } from '../authorities/authorities-in.ts';
import { type KeyPair, keys, makeCertificate } from '../testdata/make-certificate.ts';
import { checkKeyPair } from './check-key-pair.ts';

const issuer = makeCertificate({ name: 'ca', authority: true });

function pairWith(key: KeyPair) {
  const { pem } = makeCertificate({ name: 'server', issuer, key });
  return { cert: Buffer.from(pem), key: Buffer.from(key.privateKey.export({ type: 'pkcs8', format: 'pem' })) };
}

it('a key that no handshake can use is refused', () => {
  expect(() => checkKeyPair(pairWith(keys.ed25519()))).not.toThrow();
  expect(() => checkKeyPair(pairWith(keys.ec('secp256k1')))).toThrow('keys of type secp256k1 are not supported');
  const postQuantum = pairWith(generateKeyPairSync('ml-dsa-44'));
  expect(() => checkKeyPair(postQuantum)).not.toThrow();
  expect(() => checkKeyPair({ ...postQuantum, maxVersion: 'TLSv1.2' })).toThrow('ML-DSA needs TLS 1.3');
});

it('authorities are refused if none of their keys can be used', () => {
  const { pem } = makeCertificate({ name: 'odd', authority: true, key: keys.ec('secp256k1') });
  expect(() => usableAuthoritiesIn(Buffer.from(pem))).toThrow('no authority has a key of a supported type');
  expect(usableAuthoritiesIn(Buffer.from(pem + issuer.pem)).pem).toContain(issuer.pem);
});
