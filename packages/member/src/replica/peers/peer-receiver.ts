import { MessageType, type RaftMessage } from '@quorate/protocol';
import type { PeerHandler } from '@quorate/protocol/conventions';
import type { Lifecycle } from '../lifecycle.ts';
import type { ReplicaParts } from '../replica-parts.ts';

/**
 * Higher terms are only reached in small steps. A single damaged or forged message could otherwise lead the cluster to
 * the last term that can be stored. After that there could be no leader, even after a restart.
 */
const termLeapMax = 2 ** 52;
const termStepMax = 1_000;

type Receivers = 'abstention' | 'forwarded' | 'successors' | 'catchUp' | 'exchange' | 'roles' | 'leadership';

export interface PeerReceiverOptions extends Pick<ReplicaParts, 'state' | 'node' | 'loop' | 'peers' | Receivers> {
  readonly lifecycle: Lifecycle;
}

/** Receives messages from the transport while the member runs. */
export class PeerReceiver implements PeerHandler {
  readonly #options: PeerReceiverOptions;

  constructor(options: PeerReceiverOptions) {
    this.#options = options;
  }

  receive(message: RaftMessage): void {
    const { lifecycle, state, loop } = this.#options;
    if (lifecycle.isAt('stopped') || state.membership.isRemoved(message.from)) return;
    if (this.#isStranger(message.from) || !this.#canFollow(message.term)) return;
    if (!this.#options.abstention.admits(message)) return;
    if (message.type === MessageType.MsgProp) {
      if (!loop.isStopped) this.#options.forwarded.add(message);
      loop.schedule();
      return;
    }
    if (message.type === MessageType.MsgHeartbeatResp && this.#options.peers.has(message.from)) {
      this.#options.successors.heard(message);
    }
    this.#options.catchUp.received(message);
    this.#options.roles.received(message);
    this.#options.leadership.received(message);
    loop.receive(message);
  }

  /**
   * Senders that are not members must not disturb a cluster that has a leader. Without one, the sender may be a member
   * that was added after this one last heard from the others.
   */
  #isStranger(id: bigint): boolean {
    if (this.#options.peers.has(id)) return false;
    const { leaderId } = this.#options.node.basicStatus();
    return leaderId !== 0n && leaderId !== id;
  }

  #canFollow(term: number): boolean {
    if (term <= termLeapMax) return true;
    const own = this.#options.node.basicStatus().hardState.term;
    // A member that has just been added adopts the cluster's term, whatever it is.
    return own === 0 || term <= own + termStepMax;
  }

  async receiveSnapshot(message: RaftMessage, body: AsyncIterable<Uint8Array>): Promise<void> {
    const { exchange, node } = this.#options;
    if (this.#isStranger(message.from)) {
      throw new Error('received a database from a sender that is neither a member nor the leader');
    }
    await exchange.receive(message, body, () => {
      this.receive(message);
      return node.basicStatus().pendingSnapshotIndex === message.snapshot?.metadata.index;
    });
  }

  isRemoved(id: bigint): boolean {
    return this.#options.state.membership.isRemoved(id);
  }

  reportUnreachable(id: bigint): void {
    if (this.#options.lifecycle.isAt('stopped')) return;
    this.#options.node.reportUnreachable(id);
    this.#options.loop.schedule();
  }

  reportSnapshot(id: bigint, delivered: boolean): void {
    if (this.#options.lifecycle.isAt('stopped')) return;
    if (delivered) this.#options.exchange.delivered(id);
    this.#options.node.reportSnapshot(id, delivered ? 'finished' : 'failed');
    this.#options.loop.schedule();
  }

  removedFromCluster(from: bigint): void {
    if (this.#options.peers.has(from)) this.#options.lifecycle.end({ kind: 'removed' });
  }
}
