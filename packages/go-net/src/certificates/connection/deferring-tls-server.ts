import type { Socket } from 'node:net';
import { createSecureContext, type SecureContext, Server, TLSSocket, type TlsOptions } from 'node:tls';
import { withChosenOptions } from './chosen-options.ts';
import { watchSecret } from './refuse-client.ts';

/** Time for a handshake in milliseconds, unless the options allow less. This is also the default of Node.js. */
const handshakeMsMax = 120_000;

/**
 * A TLS server that demands a certificate from each client, but leaves it to the listener of `secureConnection` to
 * verify it. Node's own server would let OpenSSL decide, or accept clients without a certificate. No session is
 * resumed or renegotiated.
 */
export class DeferringTlsServer extends Server {
  readonly #options: TlsOptions;
  #context: SecureContext;

  constructor(options: TlsOptions) {
    super(withChosenOptions(options));
    this.#options = options;
    this.#context = createSecureContext(withChosenOptions(options));
    this.removeAllListeners('connection');
    this.on('connection', (socket: Socket) => this.#shakeHands(socket));
  }

  override setSecureContext(options: TlsOptions): void {
    super.setSecureContext(withChosenOptions(options));
    // Node's constructor calls this before the fields exist.
    if (#context in this) this.#context = createSecureContext(withChosenOptions(options));
  }

  #shakeHands(raw: Socket): void {
    const { ALPNProtocols, handshakeTimeout = handshakeMsMax } = this.#options;
    const socket = new TLSSocket(raw, {
      isServer: true,
      server: this,
      secureContext: this.#context,
      requestCert: true,
      rejectUnauthorized: true,
      ...(ALPNProtocols && { ALPNProtocols }),
    });
    watchSecret(socket, raw);
    let isOver = false;
    const fail = (error: Error) => {
      if (isOver) return;
      isOver = true;
      clearTimeout(timeout);
      this.emit('tlsClientError', error, socket);
    };
    const timeout = setTimeout(
      () => socket.destroy(new Error('TLS handshake timeout')),
      Math.min(handshakeTimeout, handshakeMsMax),
    );
    socket.on('error', fail);
    socket.once('close', () => fail(Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' })));
    socket.once('secure', () => {
      isOver = true;
      clearTimeout(timeout);
      // On a socket that its own server did not make, Node reports later errors of TLS in no other way.
      socket.on('_tlsError', (error: Error) => socket.destroy(error));
      this.emit('secureConnection', socket);
    });
  }
}
