import { X509Certificate } from 'node:crypto';
import { expect, it } from 'vitest';
import { Authorities } from '../authorities/authorities.ts';
import { chains, type Verdict } from '../testdata/chains.ts';
import { constraints, general, keys, type Made, makeCertificate } from '../testdata/make-certificate.ts';
import { CertificateError } from './certificate-error.ts';
import { type CertificateUse, verifyChain } from './verify-chain.ts';

const parsed = (made: readonly Made[]) => made.map(({ pem }) => new X509Certificate(pem));

function verdict(presented: readonly Made[], trusted: readonly Made[], use: CertificateUse): Verdict {
  try {
    verifyChain(parsed(presented), new Authorities(parsed(trusted)), use);
    return 'accepted';
  } catch (error) {
    if (error instanceof CertificateError) return error.code;
    throw error;
  }
}

it.each(chains())('$title', ({ presented, trusted, asClient, asServer }) => {
  expect({
    asClient: verdict(presented, trusted, 'client'),
    asServer: verdict(presented, trusted, 'server'),
  }).toEqual({ asClient, asServer });
});

it('a common name that stands for a host is held to the name constraints', () => {
  const more = [constraints('permitted', general.host('team.test'))];
  const root = makeCertificate({ name: 'root', authority: true, more });
  const verdictFor = (name: string) => verdict([makeCertificate({ name, issuer: root, hosts: [] })], [root], 'server');
  expect(['db.team.test', 'localhost'].map(verdictFor)).toEqual(['accepted', 'invalid']);
});

it('the error says why a malformed authority is not trusted', () => {
  const root = makeCertificate({ name: 'root', authority: true, key: keys.explicitCurve() });
  const leaf = makeCertificate({ name: 'leaf', issuer: root });
  expect(() => verifyChain(parsed([leaf]), new Authorities(parsed([root])), 'server')).toThrow(
    /unknown authority .*explicit parameters instead of a named curve/,
  );
});
