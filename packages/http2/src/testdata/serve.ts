import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { onTestFinished } from 'vitest';
import { Http2ServerConnection, type ServerHandler } from '../connection/server-connection.ts';
import { SocketTransport } from '../transport/socket-transport.ts';

/** Listens on a local port until the test ends. */
export async function listen(server: Server, port: number): Promise<void> {
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
}

/** Serves a handler over TCP until the test ends. The result holds the connections that have been accepted. */
export async function serve(handler: ServerHandler, port: number, limits = {}): Promise<Http2ServerConnection[]> {
  const connections: Http2ServerConnection[] = [];
  const server = createServer((socket) => {
    connections.push(new Http2ServerConnection(new SocketTransport(socket), handler, { limits }));
  });
  await listen(server, port);
  onTestFinished(() => {
    for (const connection of connections) connection.destroy();
  });
  return connections;
}
