import { X509Certificate } from 'node:crypto';
import { createCertificate } from '@quorate/go-net';
import { expect, it } from 'vitest';
import { policyProblem, verifyPeerCertificate } from './verify-peer-certificate.ts';

/** Why a client at 10.0.0.7 with a certificate for these hosts is refused, if the address has this name. */
function refusal(hosts: readonly string[], name: string): Promise<string | undefined> {
  const hour = 3_600_000;
  const { certificate } = createCertificate({
    commonName: 'member',
    hosts,
    notBefore: new Date(Date.now() - hour),
    notAfter: new Date(Date.now() + hour),
  });
  const policy = { allowedCommonNames: [], allowedHostnames: [], skipSanVerification: false };
  return verifyPeerCertificate([new X509Certificate(certificate)], '10.0.0.7', policy, new Set(), {
    addressesOf: () => Promise.reject(new Error('not found')),
    namesOf: () => Promise.resolve([name]),
  });
}

it('a certificate is accepted if it lists the name of the address', async () => {
  expect(await refusal(['m1.etcd.example'], 'm1.etcd.example.')).toBeUndefined();
  expect(await refusal(['m2.etcd.example'], 'm1.etcd.example.')).toBe(
    'tls: "10.0.0.7" does not match any of DNSNames ["m2.etcd.example"]',
  );
});

it('a wildcard stands for any number of labels', async () => {
  expect(await refusal(['*.example'], 'm1.example.')).toBeUndefined();
  expect(await refusal(['*.example'], 'm1.etcd.example.')).toBeUndefined();
  expect(await refusal(['*.example'], 'example.')).toContain('does not match');
});

it('a certificate that lists only addresses must list this one', async () => {
  expect(await refusal(['10.0.0.7'], '')).toBeUndefined();
  expect(await refusal(['127.0.0.1', '10.0.0.8'], '')).toBe(
    'x509: certificate is valid for 127.0.0.1, 10.0.0.8, not 10.0.0.7',
  );
});

/** The subject is `CN=first, O=x, CN=a, b+c`. */
const twoNames = `-----BEGIN CERTIFICATE-----
MIIBsTCCAVegAwIBAgIUfr/dVgo2sCQK5QTia0av3bGTv0wwCgYIKoZIzj0EAwIw
LTEOMAwGA1UEAwwFZmlyc3QxCjAIBgNVBAoMAXgxDzANBgNVBAMMBmEsIGIrYzAg
Fw0yNjEyMjMyMzM0MzZaGA8yMTI2MTEyOTIzMzQzNlowLTEOMAwGA1UEAwwFZmly
c3QxCjAIBgNVBAoMAXgxDzANBgNVBAMMBmEsIGIrYzBZMBMGByqGSM49AgEGCCqG
SM49AwEHA0IABGG8JUPaW6LIs2GD3NKh1iWZWyLcJxtyYof/Y2mM0489YJYzDQEH
jysjul3ryZgwBbCqQ0IS89sVIOAB0DoQRuOjUzBRMB0GA1UdDgQWBBTv6WXZJgvv
Jz5018EVLrY9PnTu0DAfBgNVHSMEGDAWgBTv6WXZJgvvJz5018EVLrY9PnTu0DAP
BgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0gAMEUCIEIEVUo0ENZfx5eI+e01
aZc072PK6ePpYCriDOtsT7f/AiEAnorQT40ezZkEaO2Ol39TV0WNDj/u/JgMGuLF
5KVGVlY=
-----END CERTIFICATE-----
`;

it('the last common name of a certificate counts, as in etcd, whatever characters it has', () => {
  const problem = (name: string) =>
    policyProblem(new X509Certificate(twoNames), { allowedCommonNames: [name], allowedHostnames: [] });
  expect(problem('a, b+c')).toBeUndefined();
  expect(problem('first')).toContain('CN "a, b+c" is not allowed');
});
