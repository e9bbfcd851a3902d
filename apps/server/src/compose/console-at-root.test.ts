import { type HttpRequest, HttpRouter } from '@quorate/grpc-server';
import { expect, it } from 'vitest';
import { consoleAtRoot } from './console-at-root.ts';

const handle = consoleAtRoot(new HttpRouter().handle);

async function respond(method: string, path: string, accept?: string) {
  const request: HttpRequest = {
    method,
    path,
    query: new URLSearchParams(),
    header: (name) => (name === 'accept' ? accept : undefined),
    headers: () => [],
    body: (async function* () {})(),
    peer: { address: '127.0.0.1:50000', commonName: undefined, viaGateway: false },
    secure: false,
    signal: new AbortController().signal,
  };
  return await handle(request);
}

it('only browsers at the bare address are sent to the console', async () => {
  const browser = 'text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8';
  expect(await respond('GET', '/', browser)).toMatchObject({ status: 302, headers: { location: 'console/' } });
  for (const other of [respond('GET', '/'), respond('GET', '/', '*/*'), respond('POST', '/', browser)]) {
    expect(await other).toMatchObject({ status: 404, body: '404 page not found\n' });
  }
  expect(await respond('GET', '/unknown', browser)).toMatchObject({ status: 404 });
});
