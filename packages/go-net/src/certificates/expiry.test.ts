import { expect, it } from 'vitest';
import { expiriesIn } from './expiry.ts';
import { makeCertificate } from './testdata/make-certificate.ts';

it('every certificate of a file counts, except an authority that is there again with the same key', () => {
  const old = makeCertificate({ name: 'renewed', authority: true, to: 5 });
  const file = [
    makeCertificate({ name: 'leaf', issuer: old, to: 1 }),
    old,
    makeCertificate({ name: 'renewed', authority: true, to: 900, key: old }),
    makeCertificate({ name: 'rotated', authority: true, to: 6 }),
    makeCertificate({ name: 'rotated', authority: true, to: 800 }),
  ].map(({ pem }) => `# a comment\r\n${pem.replaceAll('\n', '\r\n')}`);
  const days = (timeMs: number) => Math.round((timeMs - Date.now()) / 86_400_000);
  expect(expiriesIn(file.join('')).map(({ subject, notAfterMs }) => `${subject} ${days(notAfterMs)}`)).toEqual([
    'CN=leaf 1',
    'CN=renewed 900',
    'CN=rotated 6',
    'CN=rotated 800',
  ]);
});
