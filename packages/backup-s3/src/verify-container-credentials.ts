import { subscribe } from 'node:diagnostics_channel';
import type { ClientRequest } from 'node:http';
import type { TLSSocket } from 'node:tls';

let isSubscribed = false;

/**
 * Makes requests for a container's credentials fail at a server that cannot be verified, whatever
 * `NODE_TLS_REJECT_UNAUTHORIZED` says. All other providers of AWS take our agent. This one makes its own, so its
 * requests are recognised by their URL. The environment belongs to the host program, and stays as it is.
 */
export function verifyContainerCredentials(): void {
  if (isSubscribed) return;
  isSubscribed = true;
  subscribe('http.client.request.created', (message) => {
    const { request } = message as { readonly request: ClientRequest };
    if (asksForCredentials(request)) request.once('socket', (socket) => requireVerified(socket as TLSSocket));
  });
}

function asksForCredentials({ protocol, host, path }: ClientRequest): boolean {
  if (protocol !== 'https:') return false;
  const url = URL.parse(process.env.AWS_CONTAINER_CREDENTIALS_FULL_URI ?? '');
  return url !== null && [host, `[${host}]`].includes(url.hostname) && path.split('?')[0] === url.pathname;
}

/** The request, which carries a token, is sent only after the listeners of this event have run. */
function requireVerified(socket: TLSSocket): void {
  if (socket.authorized) return;
  socket.prependOnceListener('secureConnect', () => {
    if (socket.authorized) return;
    socket.destroy(new Error(`cannot verify the certificate of the credentials service: ${socket.authorizationError}`));
  });
}
