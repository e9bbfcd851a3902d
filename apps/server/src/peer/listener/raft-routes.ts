import type { IncomingMessage, ServerResponse } from 'node:http';
import { RaftMessage } from '@quorate/protocol';
import { hexId, type PeerHandler, parseHexId } from '@quorate/protocol/conventions';
import { messageBytesMax } from '../framing/message-stream.ts';
import { type BodyMemory, readBody } from '../http/peer-response.ts';
import type { HttpPeerTransport } from '../http-peer-transport.ts';
import { addresseeOf, announcedKinds, requireCompatible, senderOf, senderUrls } from '../identity/peer-identity.ts';
import { isBetweenMembers, normalised } from '../peer-messages.ts';
import { snapshotChunks } from '../snapshot/snapshot-chunks.ts';
import { envelopeBytesMax, openEnvelope } from '../snapshot/snapshot-envelope.ts';
import { PeerRequestError } from './peer-requests.ts';

const badMessage = 'error unmarshalling raft message';

export interface RaftRoutesOptions {
  /** The time to answer probes with. */
  readonly now: () => Date;
  /**
   * Maximum length of a message from a sender that is not a member here, in bytes. The sender may be the leader before
   * this member has learned of it from the log, so an append with an entry of the maximum size must fit. By default the
   * same as for members.
   */
  readonly strangerBytesMax?: number;
  /** Accounts for the memory of incomplete request bodies; by default there is no accounting. */
  readonly memoryOf?: ((request: IncomingMessage) => BodyMemory) | undefined;
  /**
   * Reads a member's snapshot of known length, bypassing the HTTP parser; the connection is closed afterwards. Chunks
   * may be overwritten once the next is requested, so the transport's handler must not keep them.
   */
  readonly directBody?: ((request: IncomingMessage, sizeBytes: number) => AsyncIterable<Uint8Array>) | undefined;
}

/** Answers the requests that belong to raft: messages, streams, snapshots and probes. */
export class RaftRoutes {
  readonly #transport: HttpPeerTransport;
  readonly #options: RaftRoutesOptions;

  constructor(transport: HttpPeerTransport, options: RaftRoutesOptions) {
    this.#transport = transport;
    this.#options = options;
  }

  /** POST /raft: one message. */
  async message(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const handler = this.#admitSender(request);
    const bytesMax = this.#bytesMaxFor(request, messageBytesMax);
    const body = await readBody(request, bytesMax, this.#options.memoryOf?.(request)).catch((cause) => {
      throw new PeerRequestError(413, 'error reading raft message', { cause });
    });
    const counters = this.#transport.countersOf(senderOf(request.headers) ?? 0n);
    if (counters) counters.receivedBytes += body.length;
    const message = decoded(() => RaftMessage.decode(body));
    this.#check(message, handler);
    handler.receive(normalised(message));
    response.writeHead(204).end();
  }

  /** GET /raft/stream/KIND/ID: the peer with this id asks for a stream to read from. */
  stream(request: IncomingMessage, response: ServerResponse, kind: string, reader: string): void {
    const { identity } = this.#transport;
    if (!this.#transport.isFromPeer(request)) this.#transport.foreignPeers.noteRequest(request);
    const handler = this.#admit(request);
    const readerId = parseHexId(reader);
    if ((kind !== 'msgapp' && kind !== 'message') || readerId === undefined) {
      throw new PeerRequestError(404, 'invalid path');
    }
    if (handler.isRemoved(readerId)) throw new PeerRequestError(410, 'removed member');
    if (!this.#transport.hasPeer(readerId)) throw new PeerRequestError(404, 'error sender not found');
    if (addresseeOf(request.headers) !== identity.memberId) throw new PeerRequestError(412, 'to field mismatch');
    // The body ends with the connection, and the stream writes directly to the socket.
    response.useChunkedEncodingByDefault = false;
    response.writeHead(200, {
      'X-Server-Version': identity.serverVersion,
      'X-Min-Cluster-Version': identity.minClusterVersion,
    });
    response.flushHeaders();
    response.socket?.setNoDelay(true);
    this.#transport.warnIfOutdated(readerId, request);
    this.#transport.attach(readerId, kind, response, announcedKinds(request.headers));
  }

  /** POST /raft/snapshot: a MsgSnap followed by a database. */
  async snapshot(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const handler = this.#admitSender(request);
    const bytesMax = this.#bytesMaxFor(request, envelopeBytesMax);
    const sizeBytes = this.#transport.isFromPeer(request) ? Number(request.headers['content-length'] ?? 0) : 0;
    const direct = sizeBytes > 0 ? this.#options.directBody?.(request, sizeBytes) : undefined;
    if (direct) response.setHeader('Connection', 'close');
    const body = snapshotChunks(request, this.#transport.clock, direct);
    try {
      const envelope = openEnvelope(body, bytesMax, this.#options.memoryOf?.(request));
      const { message, database } = await envelope.catch((cause) => {
        throw new PeerRequestError(400, cause instanceof Error ? cause.message : badMessage, { cause });
      });
      this.#check(message, handler);
      await this.#receive(message, database, handler);
      // The handler does not read a database that it has already. Closing the connection early would fail the sender.
      if (direct) for await (const _ of body);
    } finally {
      // Stops its timer if it was not read to its end.
      void body.return(undefined);
    }
    response.writeHead(204).end();
  }

  async #receive(message: RaftMessage, database: AsyncIterable<Uint8Array>, handler: PeerHandler): Promise<void> {
    const counters = this.#transport.countersOf(message.from);
    const { clock } = this.#transport;
    const startedMs = clock.monotonicMs();
    if (counters) counters.snapshotReceivesInFlight++;
    try {
      await handler.receiveSnapshot(normalised(message), database);
      if (counters) counters.snapshotsReceived++;
      counters?.snapshotReceives.observe((clock.monotonicMs() - startedMs) / 1000);
    } catch (cause) {
      if (counters) counters.snapshotReceiveFailures++;
      throw new PeerRequestError(500, `failed to save KV snapshot (${(cause as Error).message})`, { cause });
    } finally {
      if (counters) counters.snapshotReceivesInFlight--;
    }
  }

  /** GET /raft/probing: confirms that this member is reachable and tells its time. */
  probing(response: ServerResponse): void {
    response.setHeader('Content-Type', 'application/json');
    response.writeHead(200).end(`${JSON.stringify({ OK: true, Now: this.#options.now().toISOString() })}\n`);
  }

  /** Accepts only peers of this cluster with a compatible version, and remembers the URLs of unknown ones. */
  #admit(request: IncomingMessage): PeerHandler {
    const { identity, handler } = this.#transport;
    if (!handler) throw new PeerRequestError(503, 'the member is not ready yet');
    try {
      requireCompatible(request.headers, identity);
    } catch (cause) {
      throw new PeerRequestError(412, (cause as Error).message, { cause });
    }
    const from = senderOf(request.headers);
    const urls = senderUrls(request.headers);
    if (from !== undefined && urls.length > 0 && !handler.isRemoved(from)) this.#transport.addStranger(from, urls);
    return handler;
  }

  /** Like `#admit`, for requests with a body. An unwanted request is refused before its body is read. */
  #admitSender(request: IncomingMessage): PeerHandler {
    const handler = this.#admit(request);
    const from = senderOf(request.headers);
    if (from === undefined) throw new PeerRequestError(412, 'the sender did not identify itself');
    this.#refuseRemoved(from, handler);
    return handler;
  }

  #bytesMaxFor(request: IncomingMessage, ofMembers: number): number {
    const { strangerBytesMax = ofMembers } = this.#options;
    return this.#transport.isFromPeer(request) ? ofMembers : Math.min(ofMembers, strangerBytesMax);
  }

  /**
   * Refuses messages from removed members and messages for other members. The text of the 403 answer tells the two
   * apart.
   */
  #check(message: RaftMessage, handler: PeerHandler): void {
    if (!isBetweenMembers(message)) throw new PeerRequestError(400, badMessage);
    this.#refuseRemoved(message.from, handler);
    if (message.to !== this.#transport.identity.memberId) {
      throw new PeerRequestError(403, 'cannot process message to mismatch member', { asJson: true });
    }
  }

  #refuseRemoved(from: bigint, handler: PeerHandler): void {
    if (!handler.isRemoved(from)) return;
    throw new PeerRequestError(403, 'cannot process message from removed member', { asJson: true });
  }
}

function decoded<T>(decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    throw new PeerRequestError(400, badMessage, { cause });
  }
}

/** The header that is part of every response to a peer. */
export function clusterHeader(transport: HttpPeerTransport): [string, string] {
  return ['X-Etcd-Cluster-ID', hexId(transport.identity.clusterId)];
}
