// Sends messages between nodes over TCP: a four-byte length, then the message in etcd's encoding. Lost messages are not
// resent, because raft tolerates loss.

import { connect, createServer, type Socket } from 'node:net';
import { MessageType, RaftMessage } from '@quorate/raft';

const headerBytes = 4;

/** The connection is closed if a peer announces a longer message. */
const messageBytesMax = 64 * 1024 * 1024;

/** At most this much is buffered for a peer that does not read. Further messages to it are dropped. */
const unsentBytesMax = 16 * 1024 * 1024;

export interface LinkEvents {
  received(message: RaftMessage): void;
  /** A message could not be sent. */
  lost(peer: bigint): void;
  /** Raft sends nothing else to that peer until it knows this. */
  snapshotSent(peer: bigint, status: 'finished' | 'failed'): void;
}

/** The connections of one node: an outgoing one to each peer, and those the peers have opened. */
export class Links {
  readonly #events: LinkEvents;
  readonly #sockets = new Map<bigint, Socket>();

  /** A node's id is its port on the loopback interface. */
  constructor(id: bigint, events: LinkEvents) {
    this.#events = events;
    createServer((socket) => void this.#read(socket)).listen(Number(id), '127.0.0.1');
  }

  send(message: RaftMessage): void {
    const { to, type } = message;
    const socket = this.#sockets.get(to) ?? this.#connect(to);
    const sent = (error?: Error | null) => {
      if (type === MessageType.MsgSnap) this.#events.snapshotSent(to, error ? 'failed' : 'finished');
      if (error) this.#events.lost(to);
    };
    if (socket.writableLength > unsentBytesMax) {
      sent(new Error('the peer does not read'));
      return;
    }
    const bytes = RaftMessage.encode(message);
    const header = Buffer.alloc(headerBytes);
    header.writeUInt32BE(bytes.length);
    socket.write(Buffer.concat([header, bytes]), sent);
  }

  #connect(peer: bigint): Socket {
    const socket = connect({ port: Number(peer), host: '127.0.0.1', noDelay: true });
    this.#sockets.set(peer, socket);
    socket.on('error', () => this.#events.lost(peer));
    // The next message opens a new connection.
    socket.on('close', () => this.#sockets.delete(peer));
    return socket;
  }

  async #read(socket: Socket): Promise<void> {
    for await (const message of messagesOf(socket)) this.#events.received(message);
  }
}

/** Ends when the connection does, or at the first bytes that are not a message. */
async function* messagesOf(socket: Socket): AsyncGenerator<RaftMessage> {
  let unread = Buffer.alloc(0);
  try {
    for await (const chunk of socket) {
      unread = Buffer.concat([unread, chunk]);
      while (unread.length >= headerBytes) {
        const end = headerBytes + unread.readUInt32BE();
        if (end > messageBytesMax) throw new Error('not a message');
        if (unread.length < end) break;
        yield RaftMessage.decode(unread.subarray(headerBytes, end));
        unread = unread.subarray(end);
      }
    }
  } catch {
    socket.destroy();
  }
}
