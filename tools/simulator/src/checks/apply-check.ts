import type { AppliedEntry, Member } from '@quorate/member';
import type { SeededRandom } from '@quorate/ports/simulated';
import { encodeMembers } from '@quorate/snapshot/cluster';
import { show } from '../model/compare-response.ts';
import { codeOf } from '../model/refusal.ts';
import type { ModelStep, StateModel } from '../model/state-model.ts';
import type { AgreedHistory } from './agreed-history.ts';
import { checkChanges, checkLeaseRights, checkState } from './state-check.ts';
import { Violation } from './violation.ts';

/** A member's whole state is compared after one in so many requests on keys, and in so many others. */
const keyOdds = 100;
const otherOdds = 10;

/** Feeds the committed log to the model, and compares with it what each member makes of an entry. Throws Violations. */
export class ApplyCheck {
  readonly #model: StateModel;
  readonly #history: AgreedHistory;
  readonly #random: SeededRandom;
  /** The members of the cluster at each index, as the first one to get there knew them. */
  readonly #members = new Map<number, string>();
  /** The members that have changed their database, and have applied nothing since. */
  readonly #restored = new WeakSet<Member>();

  constructor(model: StateModel, history: AgreedHistory, random: SeededRandom) {
    this.#model = model;
    this.#history = history;
    this.#random = random;
  }

  /** Call it when a member has executed a request. Returns what the model has made of it. */
  applied(who: string, member: Member, { entry, error }: AppliedEntry): ModelStep {
    const isNew = entry.index > this.#model.latest.index;
    const step = isNew ? this.#model.apply(entry) : this.#model.at(entry.index);
    if (step.index !== entry.index)
      throw new Violation('state machine safety', `only ${who} runs entry ${entry.index}`);
    const code = error && (codeOf(error) ?? String(error));
    // A member whose own database is full says so, although it has applied the request.
    if (code !== step.refusal && !(code === 'no-space' && !step.refusal)) {
      const detail = `${who} ends entry ${entry.index}, ${show(step.asked)} of ${show(step.caller)}, with ${code}`;
      throw new Violation('a request is refused exactly if it must be', `${detail}, not ${step.refusal}`);
    }
    if (isNew) checkChanges(this.#model, this.#history);
    const isDue =
      this.#restored.delete(member) || code !== step.refusal || member.state.store.revision !== step.revision;
    // One member, so that what it has cached before a change is looked at after it.
    const isAuthChange =
      member.leadership.isLeader && step.auth.revision !== this.#model.at(entry.index - 1).auth.revision;
    if (isDue || isAuthChange || this.#random.oneIn(step.outcome ? keyOdds : otherOdds)) {
      this.compare(who, member.state, entry.index);
      checkLeaseRights(who, member, this.#model, step);
    }
    return step;
  }

  /** The comparison fills a member's caches, which must not outlive its database. */
  replacing(who: string, member: Member): void {
    const { state } = member;
    if (state.isReplacing || state.backend.unfinishedChange) return;
    this.compare(who, state);
    checkLeaseRights(who, member, this.#model, this.#model.at(state.consistentIndex.index));
  }

  restored(member: Member): void {
    this.#restored.add(member);
  }

  /** Compares the state of a member, or of a copy of its disk, which has applied the log up to an index. */
  compare(who: string, state: Member['state'], index: number = state.consistentIndex.index): void {
    checkState(who, state, this.#model, index);
    const { voters = [], learners = [] } = state.consistentIndex.confState ?? {};
    const members = state.membership.list();
    const idsOf = (isLearner: boolean) => members.filter((each) => each.isLearner === isLearner).map(({ id }) => id);
    const found = encodeMembers(members);
    const known = this.#members.get(index) ?? found;
    this.#members.set(index, known);
    const text = (...lists: (readonly bigint[])[]) => show(lists.map((ids) => ids.toSorted()));
    if (found === known && text(voters, learners) === text(idsOf(false), idsOf(true))) return;
    const detail = `${who} at entry ${index} has ${found} and for raft ${text(voters, learners)}; others had ${known}`;
    throw new Violation('all know the same members', detail);
  }
}
