import type { Socket } from 'node:net';
import type { EndpointAddress, TlsOptions } from '@quorate/client/raw';
import { placeOf } from '@quorate/client-core';
import { authoritiesIn, connectTls } from '@quorate/go-net';
import { serverNameOf } from '@quorate/go-text';

export function tlsSocket(
  address: EndpointAddress,
  { ca, cert, key, serverName, insecureSkipVerify }: TlsOptions,
): Socket {
  return connectTls({
    ...placeOf(address),
    servername: serverNameOf(serverName ?? address.host),
    ALPNProtocols: ['h2'],
    // An empty list keeps OpenSSL from reading the authorities of Node.js.
    ca: [],
    cert: cert && Buffer.from(cert),
    key: key && Buffer.from(key),
    ...(insecureSkipVerify ? { rejectUnauthorized: false } : { authorities: () => authoritiesIn(ca) }),
  });
}
