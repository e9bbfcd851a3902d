import { connect as connectPlain } from 'node:net';
import { type EndpointAddress, placeOf } from '@quorate/client-core';
import { authoritiesIn, connectTls, type TlsConnectOptions } from '@quorate/go-net';
import { serverNameOf } from '@quorate/go-text';
import { handshake } from '@quorate/grpc-server/client';
import { keepAlive } from '@quorate/grpc-server/listening';
import type { ClientHandler, Http2ClientConnection } from '@quorate/http2';

/** Time limit for connecting to an endpoint, including the TLS handshake, in milliseconds. */
const dialMsMax = 5_000;

/** Maximum number of concurrent calls on a connection; so high that only the endpoint's own limit matters. */
const streamsMax = 1_000_000;

/** Unread bytes allowed per answer: enough for a connection between continents, but little memory for a paused one. */
const streamWindowBytes = 1024 * 1024;

/** Connects to an endpoint; resolves when its HTTP/2 settings have arrived. */
export async function dial(
  address: EndpointAddress,
  tls: TlsConnectOptions | undefined,
  handler: Omit<ClientHandler, 'onReady'>,
): Promise<Http2ClientConnection> {
  const place = placeOf(address);
  const servername = serverNameOf(address.host || 'localhost');
  const socket = address.secure
    ? connectTls({
        servername,
        ...place,
        ...(tls ?? { authorities: () => authoritiesIn(undefined) }),
        ALPNProtocols: ['h2'],
      })
    : connectPlain(place);
  keepAlive(socket);
  const timeout = setTimeout(() => socket.destroy(new Error(`no connection within ${dialMsMax / 1_000} s`)), dialMsMax);
  try {
    const limits = { concurrentStreamsMax: streamsMax, streamWindowBytes };
    return await handshake(socket, address.secure, handler, { limits });
  } finally {
    clearTimeout(timeout);
  }
}
