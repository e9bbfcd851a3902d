import { systemClock } from '@quorate/http2';
import { Account, Gate, Sharing, type Task, Turns } from '@quorate/sharing';
import type { MemberView } from './etcd/backend.ts';
import type { PacedHandshake } from './listener/paced-socket.ts';
import { RequestMemory } from './message/request-memory.ts';

/** @deprecated Use `MemberView`. */
export type MemberState = MemberView;

// Names of earlier releases for what is in @quorate/sharing today.

/** A `PacedHandshake`, or a program's own object with the same method. */
type TurnTaker = PacedHandshake | { takeTurn(): boolean };

/** @deprecated Use `Turns` of `@quorate/sharing`. */
export class ClientTurns extends Turns {
  readonly #tasks = new WeakMap<TurnTaker, Task>();

  constructor(nowMs: () => number = () => performance.now(), nextTurn: (callback: () => void) => void = setImmediate) {
    super({ monotonicMs: nowMs, nextTurn });
  }

  override offer(client: Task | TurnTaker): void {
    super.offer(this.#taskOf(client));
  }

  override withdraw(client: Task | TurnTaker): void {
    super.withdraw(this.#taskOf(client));
  }

  #taskOf(client: Task | TurnTaker): Task {
    if ('step' in client) return client;
    const task = this.#tasks.get(client) ?? { account: new Account(), step: () => client.takeTurn() };
    this.#tasks.set(client, task);
    return task;
  }
}

/** @deprecated Use `Gate` of `@quorate/sharing`. */
export class AdmissionQueue {
  readonly #gate: Gate;

  constructor(sizeMax: number) {
    this.#gate = new Gate({ sizeMax });
  }

  /** Calls `start` when the work may begin, possibly immediately. Call the returned function when it is over. */
  enter(size: number, start: () => void): () => void {
    const place = this.#gate.request(undefined, size, start);
    return () => place.leave();
  }
}

const sharing = new Sharing({ clock: systemClock });

/** @deprecated Use `requests` of a `Sharing` of `@quorate/sharing`, and pass that to the servers. */
export const receiveMemory = {
  get bytes(): number {
    return sharing.requests.bytes;
  },
  /** Counts what one connection holds. `close` ends the connection. */
  connection(close: () => void): RequestMemory {
    return new RequestMemory(sharing, new Account(close));
  },
};
