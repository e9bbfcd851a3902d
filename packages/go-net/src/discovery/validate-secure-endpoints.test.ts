import { once } from 'node:events';
import { type AddressInfo, createServer as createTcpServer, type Server } from 'node:net';
import { createServer } from 'node:tls';
import { afterAll, expect, it } from 'vitest';
import type { ClientEndpoint } from './client-endpoints.ts';
import { certificate, privateKey } from './testdata/certificate.ts';
import { validateSecureEndpoints } from './validate-secure-endpoints.ts';

const secureServer = await listening(createServer({ cert: certificate, key: privateKey, ALPNProtocols: ['h2'] }));
const silentServer = await listening(createTcpServer());
afterAll(() => {
  secureServer.close();
  silentServer.close();
});

async function listening<S extends Server>(server: S): Promise<S> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return server;
}

const endpoint = (secure: boolean, server: Server): ClientEndpoint => {
  const { port } = server.address() as AddressInfo;
  return { url: `${secure ? 'https' : 'http'}://m.`, secure, host: '127.0.0.1', port, priority: 0, weight: 0 };
};

it('keeps an endpoint whose certificate is for the domain', async () => {
  const found = endpoint(true, secureServer);
  expect(await validateSecureEndpoints([found], { serverName: 'example.com', ca: certificate })).toEqual({
    valid: [found],
    problems: [],
  });
});

it('accepts any TLS certificate if no CA is given', async () => {
  const { valid } = await validateSecureEndpoints([endpoint(true, secureServer)], { serverName: 'example.org' });
  expect(valid).toHaveLength(1);
});

it.each([
  ['without TLS', false, secureServer, 'example.com', '"http://m." is insecure'],
  ['for another domain', true, secureServer, 'example.org', 'certificate is valid for example.com, not example.org'],
  ['that does not answer', true, silentServer, 'example.com', 'did not finish a TLS handshake within 100 ms'],
])('drops an endpoint %s', async (_what, secure, server, serverName, problem) => {
  const options = { serverName, ca: certificate, timeoutMs: server === silentServer ? 100 : 10_000 };
  const { valid, problems } = await validateSecureEndpoints([endpoint(secure, server)], options);
  expect(valid).toEqual([]);
  expect(problems).toEqual([expect.stringContaining(problem)]);
});
