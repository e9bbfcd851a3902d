import { Account } from './account.ts';
import type { Budget, Holding } from './budget.ts';
import { Gate, type Place } from './gate.ts';
import type { Slices } from './sliced-work.ts';
import type { Turns } from './turns.ts';
import type { UnreadResponses } from './unread-responses.ts';

/** Reads that hold less than this take no place. */
const smallBytesMax = 64 * 1024;

/**
 * Unread responses are counted again whenever a read has grown by this many bytes. A read that holds less, as every
 * range in key order does, is never refused because of them.
 */
const stepBytes = 4 * 1024 ** 2;

/** What all responses of a member share. */
interface ResponseMemory {
  readonly responses: Budget;
  readonly unread: UnreadResponses;
  /** The most that one response may take, in bytes. */
  readonly responseBytesMax: number;
  /** Called whenever a response has grown by a few megabytes. */
  readonly onGrowth?: (() => void) | undefined;
}

/**
 * What an unfinished read holds in memory. When all of them hold too much, none begins, and only the oldest continues,
 * until it has finished.
 */
export class HeldBytes implements Disposable {
  /** For whom it is read. */
  readonly account: Account;
  readonly #gate: Gate;
  readonly #memory: ResponseMemory | undefined;
  #place: Place | undefined;
  #holding: Holding | undefined;
  #uncounted = 0;
  #recountedAtBytes = 0;

  constructor(gate: Gate, account: Account, memory?: ResponseMemory) {
    this.#gate = gate;
    this.account = account;
    this.#memory = memory;
  }

  /** Returns false if that is more than the member has free for one response. The read should end then. */
  add(bytes: number): boolean {
    const added = this.#uncounted + bytes;
    this.#uncounted = added < smallBytesMax ? added : 0;
    if (added < smallBytesMax) return true;
    this.#place ??= this.#gate.admit(this.account);
    this.#place.grow(added);
    return this.#memory === undefined || this.#charge(this.#memory, added);
  }

  #charge(memory: ResponseMemory, bytes: number): boolean {
    const { responses, unread, responseBytesMax } = memory;
    this.#holding ??= responses.holdingOf(this.account);
    const total = this.#holding.bytes + bytes;
    if (total > responseBytesMax) return false;
    const hasGrown = total > this.#recountedAtBytes + stepBytes || bytes > responses.freeBytes;
    if (hasGrown) {
      this.#recountedAtBytes = total;
      unread.recount();
      if (total > stepBytes && bytes > responses.freeBytes) return false;
    }
    this.#holding.add(bytes);
    // Only now, or else these bytes would be taken for data.
    if (hasGrown) memory.onGrowth?.();
    return true;
  }

  /** Undefined if the read may go on. Otherwise resolves when to ask again. Ask before each slice. */
  room(): Promise<void> | undefined {
    return this.#place === undefined ? this.#gate.room() : this.#place.grow(0);
  }

  [Symbol.dispose](): void {
    this.#holding?.release();
    this.#place?.leave();
  }
}

/** Runs reads of any size, so that they take little time in each turn and bounded memory together. */
export class Reads {
  readonly #turns: Turns;
  readonly #gate: Gate;
  readonly #memory: ResponseMemory | undefined;
  /** Stands for everybody who does not say for which client they read. */
  readonly #anyone = new Account();

  constructor(turns: Turns, bytesMax: number, memory?: ResponseMemory) {
    this.#turns = turns;
    this.#memory = memory;
    this.#gate = new Gate({ sizeMax: bytesMax });
  }

  resize(bytesMax: number): void {
    this.#gate.resize(bytesMax);
  }

  /** Calls `step` at once if there is time and room for it. Enough for a short read, which then costs little. */
  tryStep(step: () => boolean, account: Account = this.#anyone): void {
    if (this.#gate.room() === undefined) this.#turns.tryStep({ account, step });
  }

  /** Runs `read` like {@link Turns.run}. It reports what it holds until it has finished. */
  run<Result>(
    read: (held: HeldBytes) => Slices<Result>,
    account: Account = this.#anyone,
    requireWanted?: () => void,
  ): Result | Promise<Result> {
    const held = new HeldBytes(this.#gate, account, this.#memory);
    return this.#turns.run(account, holding(held, read), requireWanted);
  }
}

function* holding<Result>(held: HeldBytes, read: (held: HeldBytes) => Slices<Result>): Slices<Result> {
  using _held = held;
  return yield* read(held);
}
