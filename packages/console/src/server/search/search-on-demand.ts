import type { GrpcServer, HttpHandler } from '@quorate/grpc-server';

/**
 * Searches the names or the values of keys; see `search-handler.ts`. It is loaded for the first search, because it
 * needs packages that take a tenth of a second and 16 MB of memory at the start of every member.
 */
export function searchHandler(server: GrpcServer): HttpHandler {
  let loaded: Promise<HttpHandler> | undefined;
  return async (request) => {
    loaded ??= import('./search-handler.ts').then((module) => module.searchHandler(server));
    return (await loaded)(request);
  };
}
