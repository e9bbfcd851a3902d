import type { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import type { TLSSocket, Server as TlsServer } from 'node:tls';
import type { Account, Turns } from '@quorate/scheduler';
import { HandshakeFailures } from './handshake-failures.ts';
import { PacedHandshake } from './paced-socket.ts';
import { addressOf, identify } from './socket-peer.ts';

export interface TlsEntranceOptions {
  /** Performs the handshakes on connections passed to it; does not listen itself. */
  readonly server: TlsServer;
  /** Handshakes take place in these turns. */
  readonly turns: Turns;
  /**
   * Checks a client after its handshake. Resolves to the reason for rejecting it, or to the certificate that it has
   * verified, which then identifies the client. Undefined accepts the client as Node sees it.
   */
  readonly verify?: ((socket: TLSSocket) => Promise<string | X509Certificate | undefined>) | undefined;
  /** Takes over the encrypted connection of an accepted client. */
  readonly serve: (socket: TLSSocket) => void;
  /** Called when the handshake fails, or the client is rejected. */
  readonly onRejected: (remoteAddress: string, error: Error) => void;
}

/** Takes accepted connections through the TLS handshake and the check of the client's certificate. */
export class TlsEntrance {
  readonly #options: TlsEntranceOptions;
  readonly #failures: HandshakeFailures;

  constructor(options: TlsEntranceOptions) {
    const { server, onRejected } = options;
    this.#options = options;
    this.#failures = new HandshakeFailures(server, onRejected);
    server.on('secureConnection', (socket) => {
      destroyOnError(socket);
      // A second handshake could bring a certificate that nobody checks.
      socket.disableRenegotiation();
      void this.#check(socket);
    });
  }

  /** Begins the handshake of a connection. The account pays for its time. */
  enter(socket: Socket, account?: Account): void {
    const { server, turns } = this.#options;
    this.#failures.watch(socket);
    turns.offer(new PacedHandshake(server, socket, account));
  }

  async #check(socket: TLSSocket): Promise<void> {
    const { verify, serve, onRejected } = this.#options;
    // A closed socket has no address.
    const address = addressOf(socket);
    const verdict = verify && (await verify(socket).catch(String));
    if (typeof verdict !== 'string') {
      identify(socket, verdict);
      serve(socket);
      return;
    }
    onRejected(address, new Error(verdict));
    socket.destroy();
  }
}

/**
 * Closes a connection that breaks. Each stage that handles a socket has its own error listener, but the socket passes
 * from stage to stage (first bytes, certificate check, upgrade), and an error without a listener ends the process.
 */
export function destroyOnError(socket: Socket): void {
  socket.on('error', () => socket.destroy());
}
