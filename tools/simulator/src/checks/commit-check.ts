import type { Member } from '@quorate/member';
import { mark } from '@quorate/ports';
import type { Violations } from './violation.ts';

/** A write that takes several turns, as it was after the last one. */
interface Unfinished {
  readonly index: number;
  readonly operations: number;
}

/** Checks that a database is not committed between two turns of a write, long before a crash shows half of it. */
export class CommitCheck {
  readonly #violations: Violations;
  readonly #unfinished = new WeakMap<object, Unfinished>();
  /** The databases for whose disk a forced commit waits. */
  readonly #awaited = new WeakSet<object>();

  constructor(violations: Violations) {
    this.#violations = violations;
  }

  /** Call it when a member has executed a request or a slice of one, before its applied index moves on. */
  applied(who: string, { state: { backend, consistentIndex } }: Member): void {
    const before = this.#unfinished.get(backend);
    if (before?.index !== consistentIndex.index + 1 || backend.pendingOperations >= before.operations) return;
    this.#violations.add('a commit holds whole entries', `${who} commits a part of entry ${before.index}`);
  }

  /** Call it with each mark that a member reaches. */
  happened(who: string, member: Member, event: string): void {
    const { backend, consistentIndex } = member.state;
    if (event === 'a forced commit waits for the disk' && !this.#awaited.has(backend)) {
      this.#awaited.add(backend);
      const forget = () => this.#awaited.delete(backend);
      backend.database.commitCapacity().then(forget, forget);
    }
    if (event !== 'a write takes another turn') return;
    const [before, index] = [this.#unfinished.get(backend), consistentIndex.index + 1];
    this.applied(who, member);
    if (!backend.unfinishedChange) return;
    this.#unfinished.set(backend, { index, operations: backend.pendingOperations });
    if (before?.index !== index && this.#awaited.has(backend)) mark('a large write begins while a forced commit waits');
  }
}
