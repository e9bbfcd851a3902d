import dns from 'node:dns';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { createCertificate } from '@quorate/go-net';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { openS3Target } from './s3-target.ts';
import { MockService, refuse } from './testdata/mock-service.ts';

let service: MockService;
let url: string;
let folder: string;

/** Nothing leaves this machine: no settings of its user, no metadata service, and no name but the mock's resolves. */
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-s3-'));
  for (const name of Object.keys(process.env)) if (/^AWS_|_PROXY$/i.test(name)) vi.stubEnv(name, undefined);
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true');
  vi.stubEnv('AWS_CONFIG_FILE', join(folder, 'config'));
  vi.stubEnv('AWS_SHARED_CREDENTIALS_FILE', join(folder, 'credentials'));
  vi.stubEnv('AWS_ACCESS_KEY_ID', 'id');
  vi.stubEnv('AWS_SECRET_ACCESS_KEY', 'secret');
  const { lookup } = dns;
  vi.spyOn(dns, 'lookup').mockImplementation(((host: string, options: dns.LookupOptions, done: () => void) => {
    if (!/^(127\.0\.0\.1|(bucket\.)?store\.test)$/.test(host)) throw new Error(`the test must not reach ${host}`);
    lookup('127.0.0.1', options, done);
  }) as never);
  service = await MockService.start();
  url = `s3://bucket/some/folder?endpoint=http://127.0.0.1:${service.port}`;
});

afterEach(async () => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  service.close();
  await rm(folder, { recursive: true });
});

const configure = (...lines: string[]) => writeFile(join(folder, 'config'), lines.join('\n'));

async function filled() {
  const target = openS3Target(url);
  for (const name of ['1', '2', '3', '4', '5']) await target.put(name, Buffer.from(`content of ${name}`));
  return target;
}

it('objects are stored below the prefix, listed over several pages, read and removed', async () => {
  const target = openS3Target(url);
  for (const name of ['a/1', 'a/2', 'a/3', 'b/1']) await target.put(name, Buffer.from(`content of ${name}`));
  expect([...service.objects.keys()]).toContain('/bucket/some/folder/a/1');
  expect(await target.list('a/')).toEqual(['a/1', 'a/2', 'a/3'].map((name) => ({ name, sizeBytes: 14 })));
  expect(Buffer.from(await target.get('b/1')).toString()).toBe('content of b/1');
  expect(await Promise.all(['a/1', 'a/4'].map((name) => target.has(name)))).toEqual([true, false]);
  await target.remove(['a/1', 'a/2']);
  expect((await target.list('')).map(({ name }) => name)).toEqual(['a/3', 'b/1']);
  await expect(target.get('a/1')).rejects.toMatchObject({ code: 'missing' });
});

it('a list can begin after a name', async () => {
  const target = openS3Target(url);
  for (const name of ['a/1', 'a/2', 'a/3', 'a/4', 'a/5', 'b/1']) await target.put(name, Buffer.from(name));
  const names = [];
  for await (const page of target.listInPages?.('a/', 'a/2') ?? []) names.push(...page.map(({ name }) => name));
  expect(names).toEqual(['a/3', 'a/4', 'a/5']);
});

it('a directory bucket is listed folder by folder, without StartAfter or a part of a name', async () => {
  const keys = ['c/2-x/s/3', 'c/2-x/s/1', 'c/2-x/b/2/1', 'c/2-x/b/1/1', 'c/1-x/s/1'].map((name) => `folder/${name}`);
  service.quirk = ({ url: path = '' }, response) => {
    const query = new URL(path, 'http://x').searchParams;
    const expiry = '<Expiration>2999-01-01T00:00:00Z</Expiration>';
    const session = `<AccessKeyId>a</AccessKeyId><SecretAccessKey>b</SecretAccessKey><SessionToken>c</SessionToken>${expiry}`;
    if (query.has('session'))
      return response.end(`<CreateSessionResult><Credentials>${session}</Credentials></CreateSessionResult>`);
    const prefix = query.get('prefix') ?? '';
    if (query.has('start-after') || !prefix.endsWith('/')) return refuse(response, 400, 'InvalidRequest');
    const below = keys
      .filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length).replace(/\/.*/, '/'));
    const entries = [...new Set(below)].map((name) =>
      name.endsWith('/')
        ? `<CommonPrefixes><Prefix>${prefix}${name}</Prefix></CommonPrefixes>`
        : `<Contents><Key>${prefix}${name}</Key><Size>1</Size></Contents>`,
    );
    return response.end(`<ListBucketResult>${entries.join('')}</ListBucketResult>`);
  };
  const target = openS3Target(`s3://bucket--use1-az4--x-s3/folder?endpoint=http://127.0.0.1:${service.port}`);
  const list = async (prefix: string, after?: string) => {
    const names = [];
    for await (const page of target.listInPages?.(prefix, after) ?? []) names.push(...page.map(({ name }) => name));
    return names;
  };
  expect(await list('c/2-')).toEqual(['c/2-x/b/1/1', 'c/2-x/b/2/1', 'c/2-x/s/3', 'c/2-x/s/1']);
  expect(await list('c/2-x/b/', 'c/2-x/b/2')).toEqual(['c/2-x/b/2/1']);
  expect(await list('c/2-x/s/', 'c/2-x/s/2')).toEqual(['c/2-x/s/3']);
});

it('credentials that were replaced in their file are used', async () => {
  vi.stubEnv('AWS_ACCESS_KEY_ID', undefined);
  vi.stubEnv('AWS_SECRET_ACCESS_KEY', undefined);
  const file = join(folder, 'credentials');
  const write = (id: string) => writeFile(file, `[default]\naws_access_key_id=${id}\naws_secret_access_key=secret\n`);
  vi.stubEnv('AWS_SHARED_CREDENTIALS_FILE', file);
  service.quirk = ({ headers }, response) =>
    headers.authorization?.includes('Credential=old/') ? refuse(response, 400, 'ExpiredToken') : undefined;
  await write('old');
  const target = openS3Target(url);
  await expect(target.put('a', Buffer.from('x'))).rejects.toThrow('ExpiredToken');
  await write('new');
  await target.put('a', Buffer.from('x'));
  expect(await target.has('a')).toBe(true);
});

it('uploads and deletions have a signed Content-MD5, which the mock requires, and no other checksum', async () => {
  const target = openS3Target(url);
  await target.put('empty', new Uint8Array(0));
  await target.put('large', new Uint8Array(3_000_000));
  await target.remove(['empty', 'large']);
  expect(service.objects.size).toBe(0);
  for (const { headers } of service.requests) {
    expect(headers.authorization).toContain('content-md5');
    expect(Object.keys(headers).join()).not.toContain('checksum');
  }
});

it('objects are removed one by one if the service cannot remove several', async () => {
  const target = await filled();
  service.quirk = ({ method }, response) => (method === 'POST' ? refuse(response, 400, 'NotImplemented') : undefined);
  await target.remove(['1', 'none', '2']);
  expect(service.objects.size).toBe(3);
});

it('a deletion fails for an object that stays, but not for one that is missing', async () => {
  const errors = [['a', 'NoSuchKey']];
  const xml = () => errors.map(([key, code]) => `<Error><Key>${key}</Key><Code>${code}</Code></Error>`).join('');
  service.quirk = (_request, response) => response.end(`<DeleteResult>${xml()}</DeleteResult>`);
  await openS3Target(url).remove(['a']);
  errors.push(['b', 'AccessDenied']);
  await expect(openS3Target(url).remove(['a', 'b'])).rejects.toThrow(/cannot remove b .*AccessDenied/);
});

const token = (text: string) => `<NextContinuationToken>${text}</NextContinuationToken>`;
const truncated = (isMore: boolean) => `<IsTruncated>${isMore}</IsTruncated>`;

it.each<[string, MockService['pageEnd']]>([
  ['an empty token at the end', (next, isMore) => token(isMore ? next : '')],
  ['a token at the end', (next, isMore) => truncated(isMore) + token(next)],
  ['only empty tokens', (_next, isMore) => truncated(isMore) + token('')],
])('a list with %s is read whole', async (_what, pageEnd) => {
  service.pageEnd = pageEnd;
  expect((await (await filled()).list('')).map(({ name }) => name).join('')).toBe('12345');
});

it.each([token('same'), truncated(true)])('a list that does not advance is an error: %s', async (end) => {
  service.quirk = (_request, response) => response.end(`<ListBucketResult>${end}</ListBucketResult>`);
  await expect(openS3Target(url).list('')).rejects.toThrow('does not return the next page');
});

it('a download that is cut off is repeated, but not for ever', async () => {
  const target = await filled();
  let cuts = 2;
  service.quirk = (_request, response) =>
    cuts-- > 0 ? response.writeHead(200, { 'content-length': 12 }).write('cont', () => response.destroy()) : undefined;
  expect(Buffer.from(await target.get('1')).toString()).toBe('content of 1');
  cuts = Number.POSITIVE_INFINITY;
  await expect(target.get('1')).rejects.toMatchObject({ code: 'target', message: expect.stringContaining('3 times') });
});

it('so is one that stalls', async () => {
  const target = await filled();
  service.quirk = (_request, response) => {
    service.quirk = undefined;
    return response.writeHead(200, { 'content-length': 12 }).write('cont');
  };
  const timers = vi.spyOn(globalThis, 'setTimeout');
  const content = target.get('1');
  const [giveUp] = await vi.waitUntil(() => timers.mock.calls.find(([, ms]) => ms === 10_000), { timeout: 60_000 });
  giveUp();
  expect(Buffer.from(await content).toString()).toBe('content of 1');
});

it.each([
  { query: '', style: '', host: 'store.test' },
  { query: '&path-style=false', style: '', host: 'bucket.store.test' },
  { query: '', style: 'virtual', host: 'bucket.store.test' },
  { query: '&path-style=true', style: 'virtual', host: 'store.test' },
])('the URL and the profile decide where the bucket is named: %j', async ({ query, style, host }) => {
  if (style) await configure('[default]', 's3 =', `  addressing_style = ${style}`);
  await openS3Target(`s3://bucket?endpoint=http://store.test:${service.port}${query}`).put('a', Buffer.from('x'));
  expect(service.requests[0]?.headers.host).toBe(`${host}:${service.port}`);
  expect([...service.objects.keys()]).toEqual(['/bucket/a']);
});

it('the region comes from the URL, the environment or the profile, in this order', async () => {
  const regionOf = async (query = '') => {
    await openS3Target(url + query).has('a');
    return service.requests.at(-1)?.headers.authorization?.split('/')[2];
  };
  expect(await regionOf()).toBe('us-east-1');
  await configure('[default]', 'region = of-default', '[profile other]', 'region = of-other');
  vi.stubEnv('AWS_REGION', '');
  expect(await regionOf()).toBe('of-default');
  await writeFile(join(folder, 'credentials'), '[other]\naws_access_key_id=id\naws_secret_access_key=secret\n');
  vi.stubEnv('AWS_ACCESS_KEY_ID', undefined);
  vi.stubEnv('AWS_PROFILE', 'other');
  expect(await regionOf()).toBe('of-other');
  vi.stubEnv('AWS_DEFAULT_REGION', 'of-variable');
  expect([await regionOf(), await regionOf('&region=of-url')]).toEqual(['of-variable', 'of-url']);
});

it.each(['', 'services = own\n[services own]\ns3 ='])('an endpoint in the profile counts too: %j', async (section) => {
  await configure('[default]', section, `  endpoint_url = http://store.test:${service.port}`);
  await openS3Target('s3://bucket').put('a', Buffer.from('x'));
  expect(service.requests[0]?.url).toMatch(/^\/bucket\/a/);
});

it('a private authority is trusted if the environment or the profile names it', async () => {
  service.close();
  service = await MockService.start({ tls: true });
  const open = () => openS3Target(`s3://bucket?endpoint=https://127.0.0.1:${service.port}`);
  await expect(open().has('a')).rejects.toThrow('certificate');
  await configure('[default]', `ca_bundle = ${MockService.authority}`);
  await open().put('large', new Uint8Array(3_000_000));
  const bundle = join(folder, 'bundle.pem');
  vi.stubEnv('AWS_CA_BUNDLE', bundle);
  const target = open();
  await expect(target.has('a')).rejects.toThrow(`the CA bundle ${bundle} (AWS_CA_BUNDLE or ca_bundle) cannot be read`);
  await writeFile(bundle, 'nothing');
  await expect(target.has('a')).rejects.toThrow('contains no certificate');
  await configure('');
  vi.stubEnv('AWS_CA_BUNDLE', MockService.authority);
  expect(await target.has('large')).toBe(true);
});

it('an unknown authority is explained with AWS_CA_BUNDLE, and not with flags of Node', async () => {
  service.close();
  service = await MockService.start({ tls: true });
  const failure = () => openS3Target(`s3://bucket?endpoint=https://127.0.0.1:${service.port}`).list('').catch(String);
  expect(await failure()).toMatch(/certificate\. If it has a private authority, set AWS_CA_BUNDLE/);
  const dates = { notBefore: new Date(0), notAfter: new Date(Date.now() + 3_600_000) };
  const other = join(folder, 'other.pem');
  await writeFile(other, createCertificate({ commonName: 'other', hosts: ['other'], ...dates }).certificate);
  vi.stubEnv('AWS_CA_BUNDLE', other);
  expect(await failure()).toContain(`certificate. Add the certificate of its authority to ${other}`);
});

it.each([
  ['/bucket', 404, 'NoSuchKey', true],
  ['/bucket/', 400, 'InvalidRequest', true],
  ['/bucket/folder', 403, 'AccessDenied', true],
  // As a host that begins with the bucket responds.
  ['', 404, 'NoSuchKey', true],
  ['/gateway', 403, 'AccessDenied', false],
])('an endpoint with the path %j that responds %i %s is blamed: %s', async (path, status, code, isBlamed) => {
  service.quirk = (_request, response) => refuse(response, status, code);
  const error = await openS3Target(url + path)
    .list('')
    .catch((each) => each);
  expect(error).toMatchObject({ code: 'target', message: expect.stringContaining(`cannot list: ${code}`) });
  expect(error.message.includes('take the bucket bucket out of its host and its path')).toBe(isBlamed);
});

it('NODE_TLS_REJECT_UNAUTHORIZED does not turn off the checks, nor those of the service for credentials', async () => {
  service.close();
  service = await MockService.start({ tls: true });
  vi.spyOn(process, 'emitWarning').mockReturnValue();
  vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
  const endpoint = `https://127.0.0.1:${service.port}`;
  await expect(openS3Target(`s3://bucket?endpoint=${endpoint}`).has('a')).rejects.toThrow('certificate');
  await writeFile(join(folder, 'token'), 'secret');
  vi.stubEnv('AWS_ACCESS_KEY_ID', undefined);
  vi.stubEnv('AWS_WEB_IDENTITY_TOKEN_FILE', join(folder, 'token'));
  vi.stubEnv('AWS_ROLE_ARN', 'arn:aws:iam::1:role/backups');
  vi.stubEnv('AWS_ENDPOINT_URL_STS', endpoint);
  await expect(openS3Target(`s3://bucket?endpoint=${endpoint}`).has('a')).rejects.toThrow('certificate');
  expect(service.requests).toEqual([]);
});

it('HTTPS_PROXY is used unless NO_PROXY says otherwise, and the service behind it is verified', async () => {
  const dates = { notBefore: new Date(0), notAfter: new Date(Date.now() + 3_600_000) };
  const { certificate, key } = createCertificate({ commonName: 'store', hosts: ['store.test'], ...dates });
  service.close();
  service = await MockService.start({ tls: { cert: certificate, key } });
  await writeFile(join(folder, 'ca.pem'), certificate.replaceAll('\n', ' \n\n'));
  vi.stubEnv('AWS_CA_BUNDLE', join(folder, 'ca.pem'));
  const tunnels: string[] = [];
  const proxy = createServer().on('connect', ({ url, headers }, socket) => {
    if (headers['proxy-authorization'] !== `Basic ${btoa('ann:p@ss')}`)
      return void socket.end('HTTP/1.1 404 Not Found\r\n\r\n');
    tunnels.push(url ?? '');
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    pipeline(socket, connect(service.port, '127.0.0.1'), socket, () => {});
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const address = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const open = (host = 'store.test') => openS3Target(`s3://bucket?endpoint=https://${host}:${service.port}`);

  vi.stubEnv('HTTPS_PROXY', `http://ann:p%40ss@${address}`);
  const target = open();
  await target.put('large', new Uint8Array(3_000_000));
  expect(await target.has('large')).toBe(true);
  expect(tunnels).toEqual([`store.test:${service.port}`]);
  await expect(open('bucket.store.test').has('large')).rejects.toThrow('does not match');

  // The proxy's 404 does not mean that the object is missing.
  vi.stubEnv('HTTPS_PROXY', address);
  await expect(open().has('large')).rejects.toThrow(`the proxy ${address} (HTTPS_PROXY): 404 Not Found`);
  vi.stubEnv('NO_PROXY', '.test');
  expect(await open().has('large')).toBe(true);
});
