// Raft decides what to do, and this file does it with a real disk, network and clock.

import { randomUUID } from 'node:crypto';
import { NodeRandom } from '@quorate/node-ports';
import {
  ConfChange,
  ConfChangeType,
  type ConfState,
  confChangeOf,
  type Entry,
  RaftError,
  type RaftSnapshot,
  RawNode,
} from '@quorate/raft';
import { Links } from './links.ts';
import type { Storage } from './storage.ts';

const tickMs = 50;

/** Entries between two snapshots. A real program would choose thousands. */
const snapshotEntries = 8;

/** A proposal or a read can be lost with a leader. The caller then gets an error after this time, and asks again. */
const timeoutMs = 2_000;

/** One node of the counter. Its state is the set of ids counted so far, so a repeated request does not count again. */
export class Replica {
  readonly #storage: Storage;
  readonly #node: RawNode;
  readonly #links: Links;
  #counted = new Set<string>();
  #confState: ConfState;
  #appliedIndex = 0;
  /** The index that each open read must wait for, once the leader has confirmed it. */
  readonly #reads = new Map<string, number>();
  /** Requests that look after each Ready whether they are done. */
  readonly #waiting = new Set<() => void>();
  #isWorking = false;

  /** `founders` are the same on all founding nodes. A node that is added later has none. */
  constructor(id: bigint, storage: Storage, founders: readonly bigint[]) {
    this.#storage = storage;
    this.#confState = this.#restore(storage.memory.snapshot());
    const timing = { electionTicks: 10, heartbeatTicks: 1, preVote: true, checkQuorum: true };
    this.#node = new RawNode({
      ...timing,
      id,
      storage: storage.memory,
      random: new NodeRandom(),
      inflightMessagesMax: 256,
    });
    if (storage.memory.lastIndex() === 0 && founders.length > 0) {
      this.#node.bootstrap(founders.map((founder) => ({ id: founder, context: new Uint8Array(0) })));
    }
    this.#links = new Links(id, {
      received: (message) => this.#tell((node) => node.step(message)),
      lost: (peer) => this.#tell((node) => node.reportUnreachable(peer)),
      snapshotSent: (peer, status) => this.#tell((node) => node.reportSnapshot(peer, status)),
    });
    setInterval(() => this.#tell((node) => node.tick()), tickMs);
  }

  /** Resolves once the id is counted, which means that a majority has it on disk. */
  count(visitor: string): Promise<void> {
    this.#tell((node) => node.propose(Buffer.from(visitor)));
    return this.#until(() => this.#counted.has(visitor));
  }

  /** A linearizable read: the result includes everything that any node has acknowledged before. */
  async read(): Promise<{ count: number; leader: number; voters: number[] }> {
    const context = randomUUID();
    this.#reads.set(context, Infinity);
    this.#tell((node) => node.readIndex(Buffer.from(context)));
    const isConfirmed = () => this.#appliedIndex >= (this.#reads.get(context) ?? Infinity);
    await this.#until(isConfirmed).finally(() => this.#reads.delete(context));
    return {
      count: this.#counted.size,
      leader: Number(this.#node.leaderId),
      voters: this.#confState.voters.map(Number),
    };
  }

  /** Adds or removes a node. Never use the id of a removed node again. */
  setVoter(nodeId: bigint, isVoter: boolean): Promise<void> {
    const type = isVoter ? ConfChangeType.ConfChangeAddNode : ConfChangeType.ConfChangeRemoveNode;
    this.#tell((node) => node.proposeConfChange(ConfChange.create({ type, nodeId })));
    return this.#until(() => this.#confState.voters.includes(nodeId) === isVoter);
  }

  /** Passes something to raft. A RaftError only means that it is dropped, as a proposal without a leader is. */
  #tell(action: (node: RawNode) => void): void {
    try {
      action(this.#node);
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
    }
    // If a write fails, the rejection ends the process: raft must not go on with a log that it cannot trust.
    if (!this.#isWorking) void this.#work();
  }

  async #work(): Promise<void> {
    this.#isWorking = true;
    while (this.#node.hasReady()) {
      const ready = this.#node.ready();
      // What a message promises must be on disk before it is sent.
      await this.#storage.store(ready);
      for (const message of ready.messages) this.#links.send(message);
      if (ready.snapshot) this.#confState = this.#restore(ready.snapshot);
      const earlier = this.#confState;
      for (const entry of ready.committedEntries) this.#apply(entry);
      for (const { context, index } of ready.readStates) {
        const read = Buffer.from(context).toString();
        if (this.#reads.has(read)) this.#reads.set(read, index);
      }
      this.#node.advance();
      for (const look of this.#waiting) look();
      // A node that was just added can only use a snapshot that lists it.
      const unsaved = this.#appliedIndex - this.#storage.memory.snapshot().metadata.index;
      if (unsaved >= snapshotEntries || this.#confState !== earlier) {
        await this.#storage.compact(
          this.#appliedIndex,
          this.#confState,
          Buffer.from(JSON.stringify([...this.#counted])),
        );
      }
    }
    this.#isWorking = false;
  }

  #apply(entry: Entry): void {
    const change = confChangeOf(entry);
    this.#appliedIndex = entry.index;
    try {
      if (change) this.#confState = this.#node.applyConfChange(change);
      else if (entry.data.length > 0) this.#counted.add(Buffer.from(entry.data).toString());
    } catch (error) {
      // Every node refuses the same changes, such as the removal of the last voter.
      if (!(error instanceof RaftError)) throw error;
    }
  }

  #restore({ data, metadata }: RaftSnapshot): ConfState {
    this.#counted = new Set(data.length > 0 ? JSON.parse(Buffer.from(data).toString()) : []);
    this.#appliedIndex = metadata.index;
    return metadata.confState;
  }

  #until(isDone: () => boolean): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const look = () => isDone() && resolve();
    const timer = setTimeout(() => reject(new Error('no majority has responded in time')), timeoutMs);
    this.#waiting.add(look);
    return promise.finally(() => {
      this.#waiting.delete(look);
      clearTimeout(timer);
    });
  }
}
