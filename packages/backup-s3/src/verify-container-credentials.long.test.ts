import { createHash } from 'node:crypto';
import dns from 'node:dns';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { createCertificate } from '@quorate/go-net';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { openS3Target } from './s3-target.ts';
import { MockService } from './testdata/mock-service.ts';

let folder: string;
let storage: MockService;

/** Nothing leaves this machine: no settings of its user, no metadata service, and no name resolves. */
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-s3-'));
  for (const name of Object.keys(process.env)) if (/^AWS_|_PROXY$/i.test(name)) vi.stubEnv(name, undefined);
  vi.stubEnv('HOME', folder);
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true');
  vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
  vi.spyOn(process, 'emitWarning').mockReturnValue();
  const { lookup } = dns;
  vi.spyOn(dns, 'lookup').mockImplementation(((host: string, options: dns.LookupOptions, done: () => void) => {
    if (host !== '127.0.0.1') throw new Error(`the test must not reach ${host}`);
    lookup(host, options, done);
  }) as never);
  await mkdir(join(folder, '.aws/sso/cache'), { recursive: true });
  storage = await MockService.start();
});

afterEach(async () => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  storage.close();
  await rm(folder, { recursive: true });
});

const inAnHour = () => new Date(Date.now() + 3_600_000);
const configure = (...lines: string[]) => writeFile(join(folder, '.aws/config'), lines.join('\n'));
const ask = () => openS3Target(`s3://bucket?endpoint=http://127.0.0.1:${storage.port}`).has('a');

/** Stands for every service that hands out credentials. Its certificate is for `host`. */
async function startIssuer(host: string, isTrusted: boolean) {
  const dates = { notBefore: new Date(0), notAfter: inAnHour() };
  const { certificate, key } = createCertificate({ commonName: 'issuer', hosts: [host], ...dates });
  const issuer = await MockService.start({ tls: { cert: certificate, key } });
  const credentials = { AccessKeyId: 'issued', SecretAccessKey: 'secret', Token: 'token', Expiration: inAnHour() };
  issuer.quirk = (_, response) => response.end(JSON.stringify(credentials));
  const authorities = getCACertificates();
  if (isTrusted) setDefaultCACertificates([certificate]);
  onTestFinished(() => {
    issuer.close();
    if (isTrusted) setDefaultCACertificates(authorities);
  });
  vi.stubEnv('AWS_ENDPOINT_URL', `https://127.0.0.1:${issuer.port}`);
  return issuer;
}

function useContainer({ port }: MockService): void {
  vi.stubEnv('AWS_CONTAINER_CREDENTIALS_FULL_URI', `https://127.0.0.1:${port}/credentials?role=backups`);
  vi.stubEnv('AWS_CONTAINER_AUTHORIZATION_TOKEN', 'secret');
}

it('the credentials of a container come from a server that is verified', async () => {
  const issuer = await startIssuer('127.0.0.1', true);
  useContainer(issuer);
  expect(await ask()).toBe(false);
  expect(storage.requests[0]?.headers.authorization).toContain('Credential=issued/');
  expect(process.env.NODE_TLS_REJECT_UNAUTHORIZED).toBe('0');
});

it.each([
  ['an unknown server', '127.0.0.1', false, ''],
  ['a known server with another name, which a profile names', 'other.test', true, 'credential_source=EcsContainer'],
])("a container's token does not go to %s", async (_, host, isTrusted, source) => {
  const issuer = await startIssuer(host, isTrusted);
  useContainer(issuer);
  if (source) await configure('[default]', 'role_arn=arn:aws:iam::1:role/backups', source);
  await expect(ask()).rejects.toMatchObject({ code: 'target' });
  expect([...issuer.requests, ...storage.requests]).toEqual([]);
});

const signOn = ['sso_session=own', 'sso_account_id=1', 'sso_role_name=backups', '[sso-session own]'];
const session = [...signOn, 'sso_region=us-east-1', 'sso_start_url=https://start.test'];
const source = ['[profile source]', 'aws_access_key_id=id', 'aws_secret_access_key=secret'];

it.each([
  ['a role', ['role_arn=arn:aws:iam::1:role/backups', 'source_profile=source', ...source], inAnHour(), /certificate/],
  ['single sign-on', session, inAnHour(), /certificate/],
  ['single sign-on that must be refreshed', session, new Date(0), /expired/],
])('%s is not asked of an unknown server', async (_, profile, expiresAt, reason) => {
  const issuer = await startIssuer('127.0.0.1', false);
  await configure('[default]', 'region=us-east-1', ...profile);
  const token = { accessToken: 'secret', expiresAt, clientId: 'id', clientSecret: 'secret', refreshToken: 'secret' };
  const name = createHash('sha1').update('own').digest('hex');
  await writeFile(join(folder, `.aws/sso/cache/${name}.json`), JSON.stringify(token));
  await expect(ask()).rejects.toThrow(reason);
  expect([...issuer.requests, ...storage.requests]).toEqual([]);
});
