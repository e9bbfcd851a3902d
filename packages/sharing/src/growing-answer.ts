import type { Account } from './account.ts';
import type { Budget, Holding } from './budget.ts';
import type { Turns } from './turns.ts';
import type { UnreadAnswers } from './unread-answers.ts';

/** Other answers are counted again whenever one has grown by this many bytes. It is more than a slice reads. */
const stepBytes = 4 * 1024 ** 2;

/** An answer waits this long for others to be sent, in milliseconds, before those that hold the most are dropped. */
const patienceMs = 10_000;
const waitMs = 50;

/** What all answers of a member share. */
export interface AnswerMemory {
  readonly turns: Turns;
  readonly answers: Budget;
  readonly unread: UnreadAnswers;
  /** The most that one answer may take, in bytes. */
  readonly answerBytesMax: number;
  /** The part of `answers` that is being put together. */
  readonly growingAnswers?: Budget;
  /** Called whenever an answer has grown by a few megabytes. */
  readonly onGrowth?: (() => void) | undefined;
}

/** Charges an answer to its budget while it is put together. From then on, `UnreadAnswers` does. */
export class GrowingAnswer {
  readonly #memory: AnswerMemory;
  readonly #holding: Holding;
  #countedAtBytes = 0;
  #waitedMs = 0;

  constructor(memory: AnswerMemory, account: Account) {
    this.#memory = memory;
    this.#holding = (memory.growingAnswers ?? memory.answers).holdingOf(account);
  }

  /** Returns false if the answer would be too large. */
  add(bytes: number): boolean {
    const { answers, unread, answerBytesMax } = this.#memory;
    const total = this.#holding.bytes + bytes;
    if (total > answerBytesMax) return false;
    const hasGrown = total > this.#countedAtBytes + stepBytes || bytes > answers.freeBytes;
    if (hasGrown) {
      this.#countedAtBytes = total;
      unread.recount();
      if (bytes > answers.freeBytes && !this.#waitsForClients()) return false;
    }
    this.#holding.add(bytes);
    // Only now, or else these bytes would be taken for data.
    if (hasGrown) this.#memory.onGrowth?.();
    return true;
  }

  /** Undefined if the answer may grow. Otherwise resolves when to ask again. */
  room(): Promise<void> | undefined {
    const { answers, unread, answerBytesMax } = this.#memory;
    const neededBytes = Math.min(stepBytes, answerBytesMax / 8);
    if (answers.freeBytes >= neededBytes || this.#waitedMs >= patienceMs) return undefined;
    unread.recount();
    if (answers.freeBytes >= neededBytes || !this.#waitsForClients()) return undefined;
    this.#waitedMs += waitMs;
    return unread.pause(waitMs);
  }

  /** Whether clients can make room by reading. Other reads cannot, because they wait for this one. */
  #waitsForClients(): boolean {
    const { answers, growingAnswers } = this.#memory;
    return answers.bytes > (growingAnswers?.bytes ?? 0);
  }

  /** The read has ended. Calls back when its answer has reached its connection, and counts there. */
  handOver(done: () => void): void {
    const { turns, unread } = this.#memory;
    const isLarge = this.#holding.bytes > stepBytes;
    this.#holding.release();
    const count = () => {
      unread.recount();
      done();
    };
    // The first callback may come before the promises that carry the answer are settled.
    if (isLarge) turns.urgent(() => turns.urgent(count));
    else done();
  }
}
