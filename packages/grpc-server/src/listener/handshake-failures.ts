import type { Socket } from 'node:net';
import type { TLSSocket, Server as TlsServer } from 'node:tls';
import { tlsErrorText } from '@quorate/go-net';
import { addressOf } from './socket-peer.ts';

/**
 * The reason why a handshake failed, for the log. `error` and `socket` come from the server's `tlsClientError` event.
 */
function handshakeFailure(error: Error, socket: TLSSocket): string {
  // When Node rejects a certificate, it closes the connection, and the error event does not contain the reason.
  const authorization: unknown = socket.authorizationError;
  if (typeof authorization === 'string') return `tls: failed to verify certificate: ${authorization}`;
  if (authorization instanceof Error) return `tls: failed to verify certificate: ${authorization.message}`;
  const code = 'code' in error && typeof error.code === 'string' ? error.code : error.message;
  const text = tlsErrorText(error) ?? `tls: ${code}`;
  if (code !== 'ECONNRESET') return text;
  return `${text}: the other side closed the connection during the handshake. It probably refuses our certificate (tls: bad certificate), and its own log says why`;
}

/**
 * Reports failed TLS handshakes with their reason and the client's address. A TLS socket loses its address when its
 * connection closes, so the address is read from the underlying socket beforehand.
 */
export class HandshakeFailures {
  readonly #tell: (remoteAddress: string, error: Error) => void;
  /** Addresses of clients whose handshake is in progress. */
  readonly #underway = new Set<string>();
  /**
   * Addresses of connections that closed in this turn of the event loop. Their errors follow immediately, in the same
   * order.
   */
  readonly #closed: string[] = [];
  /** Errors of connections that were reset but have not closed yet. The close event supplies the address. */
  readonly #reset: Error[] = [];

  constructor(server: TlsServer, tell: (remoteAddress: string, error: Error) => void) {
    this.#tell = tell;
    server.on('secureConnection', (socket) => this.#underway.delete(addressOf(socket)));
    server.on('tlsClientError', (error, socket) => this.#failed(error, socket));
  }

  /** Call this before the handshake of a connection begins. */
  watch(socket: Socket): void {
    const address = addressOf(socket);
    if (address === '') return;
    this.#underway.add(address);
    socket.once('close', () => {
      if (!this.#underway.delete(address)) return;
      const reason = this.#reset.shift();
      if (reason !== undefined) {
        this.#tell(address, reason);
        return;
      }
      this.#closed.push(address);
      setImmediate(() => {
        const index = this.#closed.indexOf(address);
        if (index >= 0) this.#closed.splice(index, 1);
      });
    });
  }

  #failed(error: Error, socket: TLSSocket): void {
    const reason = new Error(handshakeFailure(error, socket), { cause: error });
    const address = addressOf(socket);
    this.#underway.delete(address);
    const known = address || this.#closed.shift();
    // Clients without an address, as on unix sockets, are not tracked, so no close event would pick up the error.
    if (known === undefined && this.#reset.length < this.#underway.size) this.#reset.push(reason);
    else this.#tell(known ?? '', reason);
    socket.destroy();
  }
}
