import { Account } from './account.ts';
import { Gate, type Place } from './gate.ts';
import { type AnswerMemory, GrowingAnswer } from './growing-answer.ts';
import type { Slices } from './sliced-work.ts';
import type { Turns } from './turns.ts';

/** Reads that hold less than this take no place. */
const smallBytesMax = 64 * 1024;

/**
 * What an unfinished read holds in memory. When all of them hold too much, none begins, and only the oldest continues,
 * until it has finished.
 */
export class HeldBytes implements Disposable {
  /** For whom it is read. */
  readonly account: Account;
  readonly #gate: Gate;
  readonly #memory: AnswerMemory | undefined;
  #place: Place | undefined;
  #answer: GrowingAnswer | undefined;
  #uncounted = 0;

  constructor(gate: Gate, account: Account, memory?: AnswerMemory) {
    this.#gate = gate;
    this.account = account;
    this.#memory = memory;
  }

  /** Returns false if that is more than the member has for one answer. The read should end then. */
  add(bytes: number): boolean {
    const added = this.#uncounted + bytes;
    this.#uncounted = added < smallBytesMax ? added : 0;
    if (added < smallBytesMax) return true;
    this.#place ??= this.#gate.admit(this.account);
    this.#place.grow(added);
    this.#answer ??= this.#memory && new GrowingAnswer(this.#memory, this.account);
    return this.#answer?.add(added) ?? true;
  }

  /** Undefined if the read may go on. Otherwise resolves when to ask again. Ask before each slice. */
  room(): Promise<void> | undefined {
    return this.#place === undefined ? this.#gate.room() : (this.#place.grow(0) ?? this.#answer?.room());
  }

  [Symbol.dispose](): void {
    if (this.#answer === undefined) this.#place?.leave();
    else this.#answer.handOver(() => this.#place?.leave());
  }
}

/** Runs reads of any size, so that they take little time in each turn and bounded memory together. */
export class Reads {
  readonly #turns: Turns;
  readonly #gate: Gate;
  readonly #memory: AnswerMemory | undefined;
  /** Stands for everybody who does not say for which client they read. */
  readonly #anyone = new Account();

  constructor(turns: Turns, bytesMax: number, memory?: AnswerMemory) {
    this.#turns = turns;
    this.#memory = memory;
    this.#gate = new Gate({ sizeMax: bytesMax });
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
