import { Changes } from '../waiting/changes.ts';
import { hostRuntime, type Runtime } from '../waiting/runtime.ts';
import type { TimerClock } from '../waiting/timer.ts';
import type { MemberHealth } from './member-health.ts';

/** A member and the connection to it. */
export interface RotatedMember extends MemberHealth {
  readonly address: { readonly name: string };
  /** Whether it can be sent another call. */
  readonly isReady: boolean;
  /** Starts connecting, unless the member is already connected or connecting. */
  connect(): void;
  close(): void;
}

/** Hands out connected members in turn, and those that failed recently only as a last resort. */
export class Rotation<Member extends RotatedMember> {
  /** To be announced whenever a member has become ready. */
  readonly changes: Changes;
  readonly #clock: TimerClock;
  #members: readonly Member[] = [];
  #turn: number;
  /** Chooses the member that this caller prefers. All callers would otherwise stay with the first that connects. */
  readonly #lot: number;
  #awaitsPreferred = true;
  /** The member that `stay` hands out, and its setbacks when it was chosen. */
  #kept: { readonly member: Member; readonly setbacks: number } | undefined;

  constructor({ clock, random }: Runtime = hostRuntime) {
    this.changes = new Changes(clock);
    this.#clock = clock;
    this.#turn = random.below(1024);
    this.#lot = this.#turn;
  }

  get members(): readonly Member[] {
    return this.#members;
  }

  /** Switches to the members at these addresses. Those already in use keep their connections. */
  replace<Address extends { readonly name: string }>(
    addresses: readonly Address[],
    create: (address: Address) => Member,
  ): void {
    const before = new Map(this.#members.map((member) => [member.address.name, member]));
    const after = new Map<string, Member>();
    for (const address of addresses) after.set(address.name, before.get(address.name) ?? create(address));
    for (const [name, member] of before) if (!after.has(name)) member.close();
    this.#members = [...after.values()];
    if (this.#kept && !after.has(this.#kept.member.address.name)) this.#kept = undefined;
    this.changes.announce();
  }

  /** Whether no member is left that could serve what learners reject. */
  get areLearners(): boolean {
    const nowMs = this.#clock.monotonicMs();
    return this.#members.every((member) => member.isLearner(nowMs));
  }

  /** Like `pick`, but the same member for as long as it works. So another one that hangs holds up no call. */
  stay(isForLearners: boolean): Member | undefined {
    this.#returnToPreferred();
    const kept = this.#kept?.member;
    const nowMs = this.#clock.monotonicMs();
    const works = kept?.isReady && kept.setbacks === this.#kept?.setbacks && !kept.isSuspect(nowMs);
    if (works && !kept.isLearner(nowMs)) return kept;
    const member = this.pick(isForLearners);
    this.#kept = member && { member, setbacks: member.setbacks };
    return member;
  }

  /** Once for each new connection to it, which shows that it responds. */
  #returnToPreferred(): void {
    const member = this.#members[this.#lot % this.#members.length];
    if (member === undefined) return;
    const { isReady } = member;
    if (!isReady) member.connect();
    else if (this.#awaitsPreferred) this.#kept = { member, setbacks: member.setbacks };
    this.#awaitsPreferred = !isReady;
  }

  /**
   * A connected member, or undefined if there is none at the moment. A learner is only asked for what only voters serve
   * if there is no voter at all, so that the caller gets its refusal.
   */
  pick(isForLearners: boolean): Member | undefined {
    const count = this.#members.length;
    const nowMs = this.#clock.monotonicMs();
    let fallback: Member | undefined;
    let learner: Member | undefined;
    for (let step = 0; step < count; step++) {
      this.#turn = (this.#turn + 1) % count;
      const member = this.#members[this.#turn];
      if (member === undefined) continue;
      if (!member.isReady) member.connect();
      else if (!isForLearners && member.isLearner(nowMs)) learner = member;
      else if (!member.isSuspect(nowMs)) return member;
      else fallback ??= member;
    }
    return fallback ?? (learner !== undefined && this.areLearners ? learner : undefined);
  }
}
