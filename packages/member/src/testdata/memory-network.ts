import type { Clock } from '@quorate/ports';
import { RaftMessage } from '@quorate/protocol';
import type { PeerHandler, SnapshotBody } from '@quorate/protocol/conventions';
import { announcedEntryKinds } from '../replica/version/entry-support.ts';
import type { PeerTransport } from '../replica/peers/peer-transport.ts';
import { ownMessage } from '../replica/loop/received-entries.ts';

/** Carries messages between members of one process, as bytes; links can be cut. */
export class MemoryNetwork {
  readonly #clock: Clock;
  readonly #handlers = new Map<bigint, PeerHandler>();
  readonly #peers = new Map<bigint, ReadonlyMap<bigint, readonly string[]>>();
  readonly #cut = new Set<bigint>();
  /** The kinds of entries that members announce. One that is missing here has never connected. */
  readonly entryKinds = new Map<bigint, ReadonlySet<string> | 'etcd'>();
  /** Sees each message that is sent, and returns true to keep it from being delivered. */
  intercept: ((message: RaftMessage) => boolean) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Cuts a member off from all others, in both directions. */
  isolate(id: bigint): void {
    this.#cut.add(id);
  }

  heal(): void {
    this.#cut.clear();
  }

  transport(from: bigint): PeerTransport {
    const transport = new MemoryTransport(this, from);
    this.#peers.set(from, transport.peers);
    return transport;
  }

  /** The members that a member is connected to, with their URLs. */
  peersOf(id: bigint): ReadonlyMap<bigint, readonly string[]> | undefined {
    return this.#peers.get(id);
  }

  attach(id: bigint, handler: PeerHandler): void {
    if (!this.entryKinds.has(id)) this.entryKinds.set(id, new Set(announcedEntryKinds));
    this.#handlers.set(id, handler);
  }

  /** With `handler`, only if that is still attached: a crashed member may stop after its successor has started. */
  detach(id: bigint, handler = this.#handlers.get(id)): void {
    if (this.#handlers.get(id) === handler) this.#handlers.delete(id);
  }

  /** `from` tells a member that it was removed from the cluster. */
  tellRemoved(id: bigint, from: bigint): void {
    this.#handlers.get(id)?.removedFromCluster(from);
  }

  isConnected(a: bigint, b: bigint): boolean {
    return this.#handlers.has(b) && !this.#cut.has(a) && !this.#cut.has(b);
  }

  /** Delivers a message that was intercepted. */
  release(message: RaftMessage): void {
    this.#handlers.get(message.to)?.receive(RaftMessage.decode(RaftMessage.encode(message)));
  }

  deliver(from: bigint, message: RaftMessage): void {
    if (this.intercept?.(RaftMessage.decode(RaftMessage.encode(message)))) return;
    if (!this.isConnected(from, message.to)) {
      this.#handlers.get(from)?.reportUnreachable(message.to);
      return;
    }
    const bytes = RaftMessage.encode(message);
    this.#clock.setTimer(1, () => {
      if (this.isConnected(from, message.to)) this.#handlers.get(message.to)?.receive(ownMessage(RaftMessage.decode(bytes)));
    });
  }

  async deliverSnapshot(from: bigint, message: RaftMessage, body: SnapshotBody): Promise<void> {
    const handler = this.isConnected(from, message.to) ? this.#handlers.get(message.to) : undefined;
    try {
      await handler?.receiveSnapshot(RaftMessage.decode(RaftMessage.encode(message)), body.chunks);
      this.#handlers.get(from)?.reportSnapshot(message.to, handler !== undefined);
    } catch {
      this.#handlers.get(from)?.reportSnapshot(message.to, false);
    } finally {
      body.close();
    }
  }
}

class MemoryTransport implements PeerTransport {
  readonly #network: MemoryNetwork;
  readonly #id: bigint;
  readonly peers = new Map<bigint, readonly string[]>();
  #handler: PeerHandler | undefined;

  constructor(network: MemoryNetwork, id: bigint) {
    this.#network = network;
    this.#id = id;
  }

  setHandler(handler: PeerHandler): void {
    this.#handler = handler;
    this.#network.attach(this.#id, handler);
  }

  send(messages: readonly RaftMessage[]): void {
    for (const message of messages) if (this.peers.has(message.to)) this.#network.deliver(this.#id, message);
  }

  sendSnapshot(message: RaftMessage, body: SnapshotBody): void {
    void this.#network.deliverSnapshot(this.#id, message, body);
  }

  addPeer(id: bigint, urls: readonly string[]): void {
    if (!this.peers.has(id)) this.peers.set(id, urls);
  }

  updatePeer(id: bigint, urls: readonly string[]): void {
    this.peers.set(id, urls);
  }

  removePeer(id: bigint): void {
    this.peers.delete(id);
  }

  activeSinceMs(id: bigint): number | undefined {
    return this.#network.isConnected(this.#id, id) ? -1_000_000 : undefined;
  }

  entryKindsOf(id: bigint): ReadonlySet<string> | 'etcd' | undefined {
    return this.#network.entryKinds.get(id);
  }

  urlsOf(id: bigint): readonly string[] | undefined {
    return this.peers.get(id);
  }

  async stop(): Promise<void> {
    this.#network.detach(this.#id, this.#handler);
  }
}
