import { expect, it } from 'vitest';
import { BodyTooLargeError, type HttpRequest, parseTarget, readBody } from './http-message.ts';
import { HttpRouter } from './http-router.ts';

const request = (path: string, chunks: Uint8Array[] = []): HttpRequest => ({
  method: 'GET',
  path,
  query: new URLSearchParams(),
  header: () => undefined,
  headers: () => [],
  body: (async function* () {
    yield* chunks;
  })(),
  peer: { address: '', commonName: undefined, viaGateway: false },
  secure: false,
  signal: new AbortController().signal,
});

it('an exact path takes precedence, then the longest prefix', async () => {
  const respond = (body: string) => () => ({ status: 200, body });
  const router = new HttpRouter()
    .route('/', respond('root'))
    .route('/v3/', respond('gateway'))
    .route('/v3/kv/', respond('keys'))
    .route('/v3/kv/put', respond('put'));
  const body = async (path: string) => (await router.handle(request(path))).body;
  expect(await body('/v3/kv/put')).toBe('put');
  expect(await body('/v3/kv/range')).toBe('keys');
  expect(await body('/v3/watch')).toBe('gateway');
  expect(await body('/elsewhere')).toBe('root');
  expect(await new HttpRouter().handle(request('/'))).toMatchObject({ status: 404 });
});

it('paths are redirected as by Go, and only if they are not clean', () => {
  const clean = (target: string) => parseTarget(target)?.cleanTarget;
  expect(clean('//v3/kv/range')).toBe('/v3/kv/range');
  expect(clean('/v3//kv/./range?x=//&y=a%20b')).toBe('/v3/kv/range?x=//&y=a%20b');
  expect(clean('/x/..//evil.example//')).toBe('/evil.example/');
  expect(clean('//\\evil.example')).toBe('/%5Cevil.example');
  expect(clean('http://host//')).toBe('/');
  for (const target of ['/', '/version/', '/v3/kv/range', '/a/...', '/%2Fversion', '*', 'http://host']) {
    expect(clean(target), target).toBeUndefined();
  }
});

it('a redirect keeps method and body, and its page is safe', async () => {
  const router = new HttpRouter().route('/v3/', () => ({ status: 200 }));
  const ask = (method: string, target: string) =>
    router.handle({ ...request('/'), method, ...(parseTarget(target) as object) });
  expect(await ask('POST', '//v3/kv/put')).toEqual({ status: 307, headers: { location: '/v3/kv/put' } });
  expect(await ask('GET', '/v3?a=1')).toMatchObject({ status: 307, headers: { location: '/v3/?a=1' } });
  expect((await ask('GET', '//v3/?"><script>')).body).toBe(
    '<a href="/v3/?&#34;&#62;&#60;script&#62;">Temporary Redirect</a>.\n\n',
  );
  expect(await ask('GET', '/v3/')).toEqual({ status: 200 });
});

it('a body is read up to its limit and not a byte further', async () => {
  const chunks = [Buffer.alloc(4), Buffer.alloc(4)];
  expect(await readBody(request('/', chunks), 8)).toHaveLength(8);
  await expect(readBody(request('/', chunks), 7)).rejects.toThrow(BodyTooLargeError);
});

it('targets have a path and a query, and malformed ones have neither', () => {
  expect(parseTarget('/a%20b?x=1&x=2')).toMatchObject({ path: '/a b' });
  expect(parseTarget('/a?x=1&x=2')?.query.getAll('x')).toEqual(['1', '2']);
  expect(parseTarget('http://host:1/a')?.path).toBe('/a');
  expect(parseTarget('http://host')?.path).toBe('/');
  expect(parseTarget('*')?.path).toBe('*');
  expect(parseTarget('/%zz')).toBeUndefined();
  expect(parseTarget('nonsense')).toBeUndefined();
});
