import type { HttpRequest, HttpResponse } from '@quorate/grpc-server';
import { expect, it } from 'vitest';
import { type ConsoleAccess, consoleHandler } from './console-handler.ts';

async function get(
  path: string,
  access: ConsoleAccess = 'auto',
  headers: Readonly<Record<string, string>> = { host: 'localhost:2379' },
  address = '127.0.0.1:50000',
): Promise<HttpResponse> {
  const request: HttpRequest = {
    method: 'GET',
    path,
    query: new URLSearchParams(),
    header: (name) => headers[name],
    headers: () => Object.entries(headers),
    body: (async function* () {})(),
    peer: { address, commonName: undefined, viaGateway: false },
    secure: false,
    signal: new AbortController().signal,
  };
  return consoleHandler({ access })(request);
}

const readWrite = expect.stringContaining('data-access="read-write"');
const readOnly = expect.stringContaining('data-access="read-only"');

it('by default, only browsers on this machine can make changes', async () => {
  const host = { host: '127.0.0.1:2379' };
  expect(await get('/console/')).toMatchObject({ status: 200, body: readWrite });
  expect(await get('/console/', 'auto', { host: '[::1]:2379' }, '[::1]:50000')).toMatchObject({ body: readWrite });
  expect(await get('/console/', 'auto', host, '10.0.0.7:50000')).toMatchObject({ body: readOnly });
  expect(await get('/console/', 'auto', { host: 'db1.example' })).toMatchObject({ body: readOnly });
  expect(await get('/console/', 'auto', { ...host, 'x-forwarded-for': '10.0.0.7' })).toMatchObject({ body: readOnly });
  expect(await get('/console/', 'read-write', host, '10.0.0.7:50000')).toMatchObject({ body: readWrite });
  expect(await get('/console/', 'read-only')).toMatchObject({ body: readOnly });
});

it('only files of the built page are served, all with the security policy', async () => {
  for (const path of ['/console/../index.js', '/console/%2e%2e/index.js', '/console/assets/', '/console/x']) {
    expect(await get(path)).toMatchObject({ status: 404 });
  }
  expect(await get('/console')).toEqual({ status: 308, headers: { location: 'console/' } });
  const { headers = {} } = await get('/console/');
  expect(headers['content-security-policy']).toContain("default-src 'none'; script-src 'self'; style-src 'self'");
  expect(headers['content-security-policy']).toContain("frame-ancestors 'none'");
});
