import type { HttpRequest } from '@quorate/grpc-server';
import { expect, it } from 'vitest';
import type { Upstream } from '../../upstream/upstream.ts';
import { OwnConnection } from './own-connection.ts';
import { proxyRoutes } from './proxy-routes.ts';

/** Members that never answer, until the caller has waited long enough. */
const silent = {
  ask: (_method: unknown, _request: unknown, { signal }: { signal: AbortSignal }) =>
    new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
} as unknown as Upstream;

it('members that do not answer are reported in the words of etcd', async () => {
  const itself = new OwnConnection('', undefined);
  const routes = proxyRoutes({ upstream: silent, itself, origins: () => [], metrics: () => '' });
  for (const path of ['/health', '/proxy/health']) {
    const response = await routes.handle({ method: 'GET', path } as HttpRequest);
    expect(response.status).toBe(503);
    expect(String(response.body)).toContain('{"health":"false","reason":"GET ERROR:context deadline exceeded"}');
  }
});
