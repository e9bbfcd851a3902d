import type { Entry, RaftMessage, RaftSnapshot } from '@quorate/protocol';
import type { RawNode, SoftState } from '@quorate/raft';
import { EntryRecords } from '../state/apply/entry-records.ts';
import { HeartbeatWatch } from './leadership/heartbeat-watch.ts';
import type { RaftLoopDelegate } from './loop/raft-loop.ts';
import type { MemberOptions } from './member-options.ts';
import { contextOf } from './read/linearizable-reads.ts';
import type { ReplicaParts } from './replica-parts.ts';

type Options = Pick<MemberOptions, 'clock' | 'logger' | 'measures' | 'heartbeatMs' | 'onLeaderChanged'>;

/** Does the work that raft gives a member: passes each piece to the part that it concerns. */
export class RaftWork implements RaftLoopDelegate {
  readonly #options: Options;
  readonly #parts: ReplicaParts;
  readonly #heartbeats: HeartbeatWatch;
  readonly #records: EntryRecords;
  /** The member cannot continue. */
  readonly fail: (error: unknown) => void;

  constructor(options: Options, parts: ReplicaParts, fail: (error: unknown) => void) {
    this.#options = options;
    this.#parts = parts;
    this.#heartbeats = new HeartbeatWatch(options);
    this.#records = new EntryRecords(parts.state);
    this.fail = fail;
  }

  gather(node: RawNode): void {
    for (const reads of this.#parts.readQueues) reads.flush();
    this.#parts.forwarded.flush(node);
    this.#parts.writes.flush(node);
    this.#parts.succession.observe();
    this.#parts.progress.observe();
  }

  send(messages: readonly RaftMessage[]): void {
    this.#heartbeats.sending(messages);
    this.#parts.succession.sending(messages);
    this.#parts.transport.send(this.#parts.raise.sendable(messages));
  }

  applyEntries(entries: readonly Entry[]): boolean {
    const { applier, readQueues, snapshots, state } = this.#parts;
    const isDone = applier.apply(entries);
    for (const listener of [...readQueues, snapshots]) listener.applied(state.consistentIndex.index);
    state.watchHub.beginFlush();
    return isDone;
  }

  roomToApply(entries: readonly Entry[]): Promise<void> | undefined {
    const { state, applier } = this.#parts;
    return state.watchHub.room() ?? state.roomForChanges() ?? applier.wait ?? this.#records.fetch(entries);
  }

  readState(context: Uint8Array, index: number): void {
    const { reads, leaseReads } = this.#parts;
    const id = contextOf(context);
    (leaseReads.awaits(id) ? leaseReads : reads).confirm(id, index);
  }

  softStateChanged(softState: SoftState): void {
    const { leadership, state, readQueues, leases, loop } = this.#parts;
    this.#heartbeats.reset();
    const { hasNewLeader, hasSteppedDown } = leadership.update(softState);
    this.#parts.succession.leadershipChanged();
    if (hasSteppedDown) state.lessor.demote();
    if (!hasNewLeader) return;
    this.#options.onLeaderChanged?.(leadership.leaderId, leadership.isLeader);
    for (const listener of [...readQueues, leases]) listener.leaderChanged();
    loop.schedule();
  }

  sendSnapshot(message: RaftMessage): void {
    const { catchUp, exchange, loop, node } = this.#parts;
    const probeAgain = (): void => {
      if (loop.isStopped) return;
      node.reportSnapshot(message.to, 'failed');
      loop.schedule();
    };
    catchUp
      .serve(message)
      .then((served) => (served === 'no' ? exchange.send(message) : served === 'partly' ? probeAgain() : undefined))
      .catch(probeAgain);
  }

  recordSnapshot(snapshot: RaftSnapshot): Promise<void> {
    this.#parts.catchUp.replaced(snapshot.metadata.index);
    return this.#parts.exchange.record(snapshot);
  }

  async installSnapshot(snapshot: RaftSnapshot): Promise<void> {
    const { exchange, snapshots, peers, state, version, readQueues } = this.#parts;
    const { measures } = this.#options;
    measures.snapshotsBeingInstalled++;
    await exchange.install(snapshot).finally(() => measures.snapshotsBeingInstalled--);
    snapshots.installed(snapshot.metadata.index);
    peers.replace(state.membership.list());
    version.restored();
    for (const reads of readQueues) reads.applied(snapshot.metadata.index);
  }
}
