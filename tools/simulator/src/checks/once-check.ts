import type { Member } from '@quorate/member';
import type { Violations } from './violation.ts';

/** Checks that no request is applied at two places of the log. Its id makes the data of each one unique. */
export class OnceCheck {
  readonly #violations: Violations;
  readonly #indexes = new Map<string, number>();

  constructor(violations: Violations) {
    this.#violations = violations;
  }

  /** Call it when a member has executed a request, which is before its applied index moves on. */
  applied(member: Member, kind: string): void {
    const index = member.state.consistentIndex.index + 1;
    const data = member.requestAt(index);
    if (data === undefined) return;
    const key = Buffer.from(data.buffer, data.byteOffset, data.length).toString('latin1');
    const first = this.#indexes.get(key) ?? index;
    this.#indexes.set(key, first);
    if (first !== index) this.#violations.add('at most once', `the ${kind} of entry ${first} is in entry ${index} too`);
  }
}
