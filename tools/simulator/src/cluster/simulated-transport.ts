import type { PeerTransport } from '@quorate/member';
import type { RaftMessage } from '@quorate/protocol';
import type { PeerHandler, SnapshotBody } from '@quorate/protocol/conventions';
import type { Life } from './member-life.ts';
import type { EntryKinds, SimulatedNetwork } from './simulated-network.ts';

/** Connects a member to the others over the simulated network. */
export class SimulatedTransport implements PeerTransport {
  readonly #network: SimulatedNetwork;
  readonly #id: bigint;
  readonly #life: Life;
  readonly #entryKinds: EntryKinds;
  readonly #urlsOf: (id: bigint) => string[];
  readonly #peers = new Set<bigint>();
  /** Unknown members that have sent a message to this one. etcd's transport also remembers them. */
  readonly #remotes = new Set<bigint>();

  constructor(
    network: SimulatedNetwork,
    id: bigint,
    life: Life,
    entryKinds: EntryKinds,
    urlsOf: (id: bigint) => string[],
  ) {
    this.#urlsOf = urlsOf;
    this.#network = network;
    this.#id = id;
    this.#life = life;
    this.#entryKinds = entryKinds;
  }

  setHandler(handler: PeerHandler): void {
    const endpoint = {
      id: this.#id,
      clock: this.#life.clock,
      handler,
      entryKinds: this.#entryKinds,
      onSender: (id: bigint) => void this.#remotes.add(id),
    };
    this.#life.endpoint = endpoint;
    this.#network.attach(endpoint);
  }

  urlsOf(id: bigint): readonly string[] | undefined {
    return this.#remotes.has(id) ? this.#urlsOf(id) : undefined;
  }

  send(messages: readonly RaftMessage[]): void {
    const { endpoint, clock } = this.#life;
    if (!endpoint || clock.isDead) return;
    for (const message of messages) {
      const { to } = message;
      if (this.#peers.has(to) || this.#remotes.has(to)) this.#network.send(endpoint, message);
    }
  }

  sendSnapshot(message: RaftMessage, body: SnapshotBody): void {
    const { endpoint } = this.#life;
    if (endpoint) void this.#network.sendSnapshot(endpoint, message, body);
    else body.close();
  }

  addPeer(id: bigint): void {
    this.#peers.add(id);
  }

  updatePeer(): void {}

  removePeer(id: bigint): void {
    this.#peers.delete(id);
    this.#remotes.delete(id);
  }

  activeSinceMs(id: bigint): number | undefined {
    const sinceMs = this.#network.connectedSinceMs(this.#id, id);
    return sinceMs === undefined ? undefined : this.#life.clock.localMs(sinceMs);
  }

  entryKindsOf(id: bigint): EntryKinds | undefined {
    return this.#network.entryKindsOf(id);
  }

  async stop(): Promise<void> {
    if (this.#life.endpoint) this.#network.detach(this.#life.endpoint);
  }
}
