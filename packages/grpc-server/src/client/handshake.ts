import { once } from 'node:events';
import type { Socket } from 'node:net';
import {
  type ClientHandler,
  type ConnectionOptions,
  Http2ClientConnection,
  SocketTransport,
  type Transport,
} from '@quorate/http2';

/**
 * Resolves once a new socket is connected, has finished TLS if it is secure, and the server's HTTP/2 settings have
 * arrived. To give up, destroy the socket with an error.
 */
export async function handshake(
  socket: Socket,
  isSecure: boolean,
  handler: Omit<ClientHandler, 'onReady'> = {},
  options: ConnectionOptions = {},
): Promise<Http2ClientConnection> {
  // The caller is told by a rejection. Without a listener, the error would end the process.
  socket.on('error', () => {});
  await once(socket, isSecure ? 'secureConnect' : 'connect');
  return await openHttp2(new SocketTransport(socket), handler, options);
}

/** Begins HTTP/2 on a byte stream. Resolves when the server's settings have arrived. */
export function openHttp2(
  transport: Transport,
  handler: Omit<ClientHandler, 'onReady'>,
  options: ConnectionOptions,
): Promise<Http2ClientConnection> {
  return new Promise((onReady, reject) => {
    const onClose: ClientHandler['onClose'] = (connection, reason) => {
      reject(new Error(reason.message || 'the connection was closed before the HTTP/2 handshake'));
      handler.onClose?.(connection, reason);
    };
    new Http2ClientConnection(transport, { ...handler, onReady, onClose }, options);
  });
}
