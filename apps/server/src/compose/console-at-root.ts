import type { HttpHandler } from '@quorate/grpc-server';

/**
 * Sends browsers that open the server's bare address to the web console. Other clients get the response of `handle`,
 * which has nothing at this path, like etcd.
 */
export function consoleAtRoot(handle: HttpHandler): HttpHandler {
  return (request) => {
    const isPage = request.method === 'GET' && /\btext\/html\b/.test(request.header('accept') ?? '');
    if (request.path !== '/' || !isPage) return handle(request);
    return { status: 302, headers: { location: 'console/', vary: 'accept' } };
  };
}
