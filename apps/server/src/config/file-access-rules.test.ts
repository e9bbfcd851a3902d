import { describe, expect, it } from 'vitest';
import { readConfig } from './read-config.ts';

async function read(text: string) {
  const input = { words: ['--config-file=c.yml'], environment: {}, readFile: () => text, versionText: () => '' };
  const plan = await readConfig(input);
  if (plan.action === 'print') throw new Error(plan.stderr);
  return plan;
}

describe('access rules in a configuration file', () => {
  it.each([
    ['client-transport-security: {client-cert-auth: true, allowed-cn: [a]}'],
    ['client-transport-security: {Client-Cert-Auth: yes, Allowed-CN: [a]}'],
    ['Client-Transport-Security: {client-cert-auth: on, allowed-cn: a}'],
    ['x: &auth {client-cert-auth: true, allowed-cn: [a]}\nclient-transport-security: {<<: *auth}'],
  ])('%j is in force', async (text) => {
    const plan = await read(text);
    expect(plan).toMatchObject({
      action: 'serve',
      config: { clientTls: { clientCertAuth: true, allowedCommonNames: ['a'] } },
    });
    expect(JSON.stringify(plan.notices)).not.toContain('unrecognized');
  });

  it('keep names with a comma, and a list that allows nobody', async () => {
    const names = async (list: string) => {
      const plan = await read(`peer-transport-security: {allowed-cn: ${list}}`);
      return plan.action === 'serve' ? plan.config.peerTls.allowedCommonNames : plan.reason;
    };
    expect(await names('["Doe, John"]')).toEqual(['Doe, John']);
    expect(await names('[""]')).toEqual(['']);
  });

  it.each([
    ['client-transport-security: {client_cert_auth: true}', 'client-transport-security.client-cert-auth'],
    ['client-transport-security: {client-cert-atuh: true}', 'client-transport-security.client-cert-auth'],
    ['client-transport-security: {client-auth: true}', 'client-transport-security.client-cert-auth'],
    ['client-transport-security: {ca-file: ca.pem}', 'client-transport-security.trusted-ca-file'],
    ['client-transport-security: {trusted-ca-cert: ca.pem}', 'client-transport-security.trusted-ca-file'],
    ['client-transport-security: {ca-trusted-file: ca.pem}', 'client-transport-security.trusted-ca-file'],
    ['client-transport-security: {require-client-cert: true}', 'client-transport-security.client-cert-(auth|file)'],
    ['peer-transport-security: {allowed-cns: [a]}', 'peer-transport-security.allowed-cn'],
    ['peer-transport-security: {cn: a}', 'peer-transport-security.allowed-cn'],
    ['peer-transport-security: {peer-cert-allowed-hostname: a}', 'peer-transport-security.allowed-hostname'],
    ['client-transport-securty: {client-cert-auth: true}', 'client-transport-security'],
    ['peer_transport_security: {client-cert-auth: true}', 'peer-transport-security'],
    ['client-cert-auth: true', 'client-transport-security.client-cert-auth'],
    ['peer-cert-allowed-cn: a', 'peer-transport-security.allowed-cn'],
    ['cert-file: a.pem', 'client-transport-security.cert-file'],
    ['backup_to: /backups', 'backup-to'],
    ['backup-keyfile: key', 'backup-key-file'],
    ['client-clr-file: crl', 'client-crl-file'],
  ])('%j stops the start, and the message names the right key', async (text, key) => {
    expect(await read(text)).toMatchObject({ action: 'refuse', reason: expect.stringMatching(`Write ${key}$`) });
  });

  it.each([
    ['client-transport-security: {ca-file: , client-auth: false, skip-client-san-verification: true}'],
    ['client-transport-security: {insecure: true}'],
    ['client-cert-auth: false'],
    ['security: &tls {cert-file: a}'],
  ])('%j restricts nobody, so the member starts', async (text) => {
    expect(await read(text)).toMatchObject({ action: 'serve' });
  });
});
