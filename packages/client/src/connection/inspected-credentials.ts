import type { Socket } from 'node:net';
import { ChannelCredentials } from '@grpc/grpc-js';

type CreateConnector = ChannelCredentials['_createSecureConnector'];
type SecureConnector = ReturnType<CreateConnector>;

/**
 * Shows each new connection to a function, when the TLS handshake is complete and before grpc-js sends anything. With
 * the public options of grpc-js, a server that OpenSSL refuses could only be accepted unchecked.
 */
export class InspectedCredentials extends ChannelCredentials {
  readonly #inner: ChannelCredentials;
  readonly #problemOf: (socket: Socket) => Error | undefined;

  /** @param problemOf returns the reason for refusing the server, if there is one */
  constructor(inner: ChannelCredentials, problemOf: (socket: Socket) => Error | undefined) {
    super();
    this.#inner = inner;
    this.#problemOf = problemOf;
  }

  override _isSecure(): boolean {
    return this.#inner._isSecure();
  }

  override _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  override _createSecureConnector(...args: Parameters<CreateConnector>): SecureConnector {
    const connector = this.#inner._createSecureConnector(...args);
    return {
      connect: async (socket) => {
        const connected = await connector.connect(socket);
        const problem = this.#problemOf(connected.socket);
        if (problem === undefined) return connected;
        connected.socket.destroy();
        // grpc-js adds the name of the error's class to the message, and drops that of `Error`.
        throw new Error(problem.message, { cause: problem });
      },
      waitForReady: () => connector.waitForReady(),
      getCallCredentials: () => connector.getCallCredentials(),
      destroy: () => connector.destroy(),
    };
  }
}
