import type { Socket } from 'node:net';
import { limits } from '@quorate/scheduler';

/** Identifies a connection. TLS wraps its socket but keeps the port. Unix sockets have no port. */
function keyOf(socket: Socket): unknown {
  return socket.remotePort === undefined ? socket : `${socket.remoteAddress} ${socket.remotePort}`;
}

/**
 * The connections on the peer port. If there are too many, one that has not carried a request from a member is closed.
 * Strangers therefore cannot keep members out, whether they are silent, in the middle of a TLS handshake, or sending
 * requests. etcd opens a connection for each client whose lease it renews, so further ones from the address of a member
 * count as clients.
 */
export class PeerConnections {
  /** In the order of their arrival. */
  readonly #strangers = new Map<unknown, Socket>();
  readonly #ofMembers = new Map<unknown, Socket>();
  readonly #asClients = new Set<Socket>();
  readonly #admitAsClient: (socket: Socket) => boolean;
  readonly #connectionsMax: number;
  readonly #onFull: () => void;

  /** `onFull` is called for every connection that had to be closed. */
  constructor(
    onFull: () => void,
    connectionsMax: number = limits.peerConnections.max,
    admitAsClient = (_: Socket) => false,
  ) {
    this.#admitAsClient = admitAsClient;
    this.#onFull = onFull;
    this.#connectionsMax = connectionsMax;
  }

  /** Adds a connection that was just accepted. */
  add(socket: Socket): void {
    const isFull = this.#strangers.size + this.#ofMembers.size >= this.#connectionsMax;
    if (isFull && this.#mayCountAsClient(socket)) {
      this.#asClients.add(socket.once('close', () => this.#asClients.delete(socket)));
      return;
    }
    const key = keyOf(socket);
    this.#strangers.set(key, socket);
    socket.once('close', () => {
      this.#strangers.delete(key);
      this.#ofMembers.delete(key);
    });
    if (!isFull) return;
    this.#onFull();
    this.#firstToClose().destroy();
  }

  /** Called when a member has sent a request on this connection, so that the connection is kept. */
  recognise(socket: Socket): void {
    const key = keyOf(socket);
    const known = this.#strangers.get(key);
    if (known === undefined) return;
    this.#strangers.delete(key);
    this.#ofMembers.set(key, known);
  }

  close(): void {
    for (const socket of [...this.#strangers.values(), ...this.#ofMembers.values(), ...this.#asClients])
      socket.destroy();
  }

  #mayCountAsClient(socket: Socket): boolean {
    const isFromMember = [...this.#ofMembers.values()].some((known) => known.remoteAddress === socket.remoteAddress);
    return isFromMember && this.#asClients.size < limits.peerConnectionsAsClients.max && this.#admitAsClient(socket);
  }

  /** The oldest unrecognised connection from the address that has most of them. */
  #firstToClose(): Socket {
    const byAddress = [...Map.groupBy(this.#strangers.values(), (socket) => socket.remoteAddress).values()];
    const most = byAddress.reduce((longest, sockets) => (sockets.length > longest.length ? sockets : longest));
    return most[0] as Socket;
  }
}
