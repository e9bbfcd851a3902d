import assert from 'node:assert/strict';
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { type Clock, type Failpoints, type Logger, silentLogger } from '@quorate/ports';
import { MessageType, type RaftMessage } from '@quorate/protocol';
import { hexId, type PeerHandler, type SnapshotBody } from '@quorate/protocol/conventions';
import { limits } from '@quorate/scheduler';
import { ForeignPeers } from './foreign-peers.ts';
import type { PeerHttp } from './http/peer-request.ts';
import {
  isSameCluster,
  type OriginRefusal,
  outdatedEtcd,
  type PeerIdentity,
  senderOf,
  shownOrigin,
} from './identity/peer-identity.ts';
import { PeerRequestError } from './listener/peer-requests.ts';
import type { PeerCounters } from './peer-counters.ts';
import { isBetweenMembers } from './peer-messages.ts';
import { RemotePeer, type RemotePeerOptions } from './remote-peer.ts';
import type { StreamKind } from './stream/stream-kind.ts';

export interface HttpPeerTransportOptions {
  /** Closed together with the transport. */
  readonly http: PeerHttp;
  readonly identity: PeerIdentity;
  /** Asked about every request and every stream that names this cluster. By default, nobody is refused. */
  readonly originRefusal?: OriginRefusal;
  /** Those that have called before the transport existed. */
  readonly foreignPeers?: ForeignPeers;
  readonly logger: Logger;
  readonly clock: Clock;
  /** A stream that receives nothing for this many milliseconds is requested again. Default and minimum: 5 s. */
  readonly readTimeoutMs?: number;
  /** A stream whose reader accepts no data for this many milliseconds is cut off; 5 s by default. */
  readonly writeTimeoutMs?: number;
  /** For fault tests: `raftDropHeartbeat`. */
  readonly failpoints?: Failpoints;
  /** What the log advises about a member whose etcd is older than `wanted`. */
  readonly adviceForOutdated?: (version: string, wanted: string) => string;
}

/** etcd's timeout, in milliseconds. The writer of an idle stream sends three signs of life in this time. */
const streamTimeoutMsDefault = 5000;

/** Unknown senders that accept answers without reacting must use up neither file descriptors nor the log. */
const ofStranger: Partial<RemotePeerOptions> = { connectionsMax: 1, logger: silentLogger };

/** The connections to all other members, over etcd's own protocol. */
export class HttpPeerTransport {
  readonly http: PeerHttp;
  readonly foreignPeers: ForeignPeers;
  readonly #options: HttpPeerTransportOptions;
  readonly #peers = new Map<bigint, RemotePeer>();
  readonly #strangers = new Map<bigint, RemotePeer>();
  #handler: PeerHandler | undefined;
  #stopped = false;

  constructor(options: HttpPeerTransportOptions) {
    this.#options = options;
    this.http = options.http;
    this.foreignPeers = options.foreignPeers ?? new ForeignPeers(options.clock);
  }

  get identity(): PeerIdentity {
    return this.#options.identity;
  }

  get clock(): Clock {
    return this.#options.clock;
  }

  /** Sets the member that receives the messages; called before the first peer is added. */
  setHandler(handler: PeerHandler): void {
    this.#handler = handler;
  }

  get handler(): PeerHandler | undefined {
    return this.#handler;
  }

  /**
   * Sends each message to the member in its `to`. Messages to unknown members are dropped. None may be a MsgSnap or
   * local to a node.
   */
  send(messages: readonly RaftMessage[]): void {
    for (const message of messages) {
      assert(
        isBetweenMembers(message) && message.type !== MessageType.MsgSnap,
        'only messages between members are sent',
      );
    }
    const [first] = messages;
    if (first && messages.every((message) => message.to === first.to)) {
      this.#reachable(first.to)?.send(messages);
      return;
    }
    for (const [id, ofPeer] of Map.groupBy(messages, (message) => message.to)) this.#reachable(id)?.send(ofPeer);
  }

  /** Sends a MsgSnap followed by the database, and reports the result to the handler. */
  sendSnapshot(message: RaftMessage, body: SnapshotBody): void {
    const peer = this.#reachable(message.to);
    const inFlight = [...this.#peers.values()].reduce((sum, { counters }) => sum + counters.snapshotSendsInFlight, 0);
    if (!peer || peer.isRefused || inFlight >= limits.snapshotsToMembers.max) {
      body.close();
      this.#handler?.reportSnapshot(message.to, false);
      return;
    }
    peer.sendSnapshot(message, body);
  }

  /** Connects to a member, and reconnects whenever necessary. */
  addPeer(id: bigint, urls: readonly string[]): void {
    if (this.#stopped || !this.#handler || this.#peers.has(id) || id === this.identity.memberId) return;
    this.#forgetStranger(id);
    const peer = this.#createPeer(id, urls, this.#handler);
    this.#peers.set(id, peer);
    peer.start();
    this.#options.logger.info('added remote peer', { 'remote-peer-id': hexId(id), 'remote-peer-urls': urls });
  }

  /**
   * Remembers the URLs of a sender that this member does not know, because its own log may be behind the cluster's.
   * Until the sender is added as a member, it gets its responses as single messages. If there are too many such
   * senders, the oldest is forgotten. A real member will send again, so nobody can shut out a leader that this member
   * does not know yet.
   */
  addStranger(id: bigint, urls: readonly string[]): void {
    if (this.#stopped || !this.#handler || this.#reachable(id) || id === this.identity.memberId) return;
    const [first] = this.#strangers.keys();
    const areMany = this.#strangers.size >= limits.strangers.max;
    if (first !== undefined && areMany) {
      this.#strangers.get(first)?.abandon();
      this.#strangers.delete(first);
    }
    this.#strangers.set(id, this.#createPeer(id, urls, this.#handler, ofStranger));
    // They would fill the log.
    if (areMany) return;
    this.#options.logger.info('learned of a remote peer that is not a member here yet', {
      'remote-peer-id': hexId(id),
      'remote-peer-urls': urls,
    });
  }

  updatePeer(id: bigint, urls: readonly string[]): void {
    this.#peers.get(id)?.urls.update(urls);
  }

  removePeer(id: bigint): void {
    this.#forgetStranger(id);
    this.#peers.get(id)?.stop();
    if (this.#peers.delete(id)) this.#options.logger.info('removed remote peer', { 'remote-peer-id': hexId(id) });
  }

  urlsOf(id: bigint): readonly string[] | undefined {
    return this.#reachable(id)?.urls.all;
  }

  activeSinceMs(id: bigint): number | undefined {
    return this.#peers.get(id)?.activity.sinceMs;
  }

  /**
   * The kinds of entries that a member announced when it last connected; `etcd` if it runs etcd, undefined if it has
   * not connected yet.
   */
  entryKindsOf(id: bigint): ReadonlySet<string> | 'etcd' | undefined {
    return this.#peers.get(id)?.entryKinds;
  }

  /** Throws a PeerRequestError if a request names this cluster, but comes from a member of another origin. */
  requireSameOrigin(request: IncomingMessage): void {
    const { headers } = request;
    if (!isSameCluster(headers, this.identity.clusterId)) return;
    const refusal = this.#refusal(senderOf(headers), headers);
    if (refusal === undefined) return;
    this.foreignPeers.noteRequest(request);
    throw new PeerRequestError(412, refusal);
  }

  /** etcd would accept messages from a member that refuses its own, so a refused member gets none. */
  #refusal(id: bigint | undefined, headers: IncomingHttpHeaders): string | undefined {
    const refusal = this.#options.originRefusal?.(id, shownOrigin(headers));
    const peer = id === undefined ? undefined : this.#reachable(id);
    if (peer) peer.isRefused = refusal !== undefined;
    return refusal;
  }

  /** Number of members that the transport stays connected to. */
  get peerCount(): number {
    return this.#peers.size;
  }

  /** Whether this is a member that the transport stays connected to. */
  hasPeer(id: bigint): boolean {
    return this.#peers.has(id);
  }

  /** Whether a request comes from such a member, according to its headers. */
  isFromPeer({ headers }: IncomingMessage): boolean {
    return isSameCluster(headers, this.identity.clusterId) && this.hasPeer(senderOf(headers) ?? 0n);
  }

  /** Warns once if a member runs a release of etcd whose data can come to differ from this one's. */
  warnIfOutdated(id: bigint, { headers }: IncomingMessage): void {
    const [peer, outdated] = [this.#peers.get(id), outdatedEtcd(headers)];
    if (!peer || !outdated || peer.outdatedVersion === outdated.version) return;
    peer.outdatedVersion = outdated.version;
    this.#options.logger.warn('a member runs an etcd that applies some writes which this member refuses', {
      'remote-peer-id': hexId(id),
      'remote-peer-version': outdated.version,
      advice: this.#options.adviceForOutdated?.(outdated.version, outdated.wanted),
    });
  }

  /** Attaches a connection to the peer that requested it; returns false if there is no such peer. */
  attach(id: bigint, kind: StreamKind, response: ServerResponse, entryKinds?: ReadonlySet<string> | 'etcd'): boolean {
    const peer = this.#peers.get(id);
    if (peer) peer.entryKinds = entryKinds;
    if (peer) this.foreignPeers.forget(id);
    peer?.attach(kind, response);
    return peer !== undefined;
  }

  /** Counters and durations, by peer. */
  counters(): ReadonlyMap<bigint, PeerCounters> {
    return new Map([...this.#peers].map(([id, peer]) => [id, peer.counters]));
  }

  countersOf(id: bigint): PeerCounters | undefined {
    return this.#reachable(id)?.counters;
  }

  /** Closes all outgoing connections. */
  async stop(): Promise<void> {
    this.#stopped = true;
    for (const peer of [...this.#peers.values(), ...this.#strangers.values()]) peer.stop();
    this.#peers.clear();
    this.#strangers.clear();
    this.http.close();
  }

  #reachable(id: bigint): RemotePeer | undefined {
    return this.#peers.get(id) ?? this.#strangers.get(id);
  }

  #forgetStranger(id: bigint): void {
    this.#strangers.get(id)?.stop();
    this.#strangers.delete(id);
  }

  #createPeer(
    peerId: bigint,
    urls: readonly string[],
    handler: PeerHandler,
    special?: Partial<RemotePeerOptions>,
  ): RemotePeer {
    const { readTimeoutMs = streamTimeoutMsDefault, writeTimeoutMs = streamTimeoutMsDefault } = this.#options;
    const { clock, logger, identity, failpoints } = this.#options;
    const usual = { identity, http: this.http, clock, logger, failpoints, readTimeoutMs, writeTimeoutMs };
    const refusal = (headers: IncomingHttpHeaders) => this.#refusal(peerId, headers);
    const peer = new RemotePeer({ peerId, urls, handler, refusal, ...usual, ...special });
    return peer;
  }
}
