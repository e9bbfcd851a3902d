import { type Clock, Periodic } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import { FatalMemberError } from '../../state/member-error.ts';

/** Pause between two comparisons while the member waits for a quorum, in milliseconds. */
const pollMs = 1000;

/** Time for a member to answer with its fingerprint, in milliseconds. One that hangs adds nothing. */
const askTimeoutMs = 2000;

/** By member id. */
type Fingerprints = Map<bigint, string>;

export interface SameOriginOptions {
  readonly clock: Clock;
  readonly memberId: bigint;
  /** The fingerprint of the data that this member's log begins with; undefined if it is not known. */
  readonly fingerprint: string | undefined;
  /** The same for another member, as it announced it. */
  readonly fingerprintOf: (id: bigint) => string | undefined;
  /** Requests it from another member. May reject. */
  readonly ask: (id: bigint, timeoutMs: number) => Promise<string | undefined>;
  readonly voterIds: () => readonly bigint[];
  readonly onRefused: (error: FatalMemberError) => void;
}

/**
 * Ends a starting member that was restored from other data than the rest. The transport already keeps such members
 * apart. But one of them would wait for ever, or both would follow a leader that has no fingerprint, such as etcd.
 * A member that serves clients is never ended, so one wrong restore cannot stop a running cluster.
 */
export class SameOrigin {
  readonly #options: SameOriginOptions;
  readonly #periodic: Periodic;
  /** The last announcement of each member. One with other data may exit because of this one, and must still count. */
  readonly #known: Fingerprints = new Map();
  #isStopped = false;

  constructor(options: SameOriginOptions) {
    this.#periodic = new Periodic(options.clock);
    this.#options = options;
  }

  /** Gives up as soon as so many members differ that no quorum is left. */
  start(): void {
    const { fingerprint, voterIds } = this.#options;
    if (fingerprint === undefined) return;
    this.#periodic.every(pollMs, () => {
      const { differing } = this.#compare(this.#noteAnnounced());
      if (differing.length > 0 && 2 * differing.length >= voterIds().length) this.#refuse(differing);
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#periodic.stop();
  }

  /** Call it once the member has a leader. Resolves with true if more members have its data than other data. */
  async confirm(): Promise<boolean> {
    this.#periodic.stop();
    await this.#askSilent();
    if (this.#isStopped) return false;
    this.#noteAnnounced();
    const { agreeing, differing } = this.#compare(this.#known);
    if (differing.length < agreeing) return true;
    this.#refuse(differing);
    return false;
  }

  /** The leader may be found before the others have called. Adds their answers, as long as those can stop it. */
  #askSilent(): Promise<void> {
    const announced = this.#noteAnnounced();
    const pending = new Set(this.#otherIds().filter((id) => !announced.has(id)));
    const isDecided = () => {
      const { agreeing, differing } = this.#compare(new Map([...this.#known].filter(([id]) => !pending.has(id))));
      return pending.size === 0 || differing.length + pending.size < agreeing;
    };
    return new Promise((resolve) => {
      if (isDecided()) return resolve();
      const askOne = async (id: bigint) => {
        const answer = await this.#options.ask(id, askTimeoutMs).catch(() => this.#known.get(id));
        if (answer === undefined) this.#known.delete(id);
        else this.#known.set(id, answer);
        pending.delete(id);
        if (isDecided()) resolve();
      };
      for (const id of pending) void askOne(id);
    });
  }

  /** The voters to compare with: none if this member has no fingerprint. */
  #otherIds(): bigint[] {
    const { memberId, fingerprint, voterIds } = this.#options;
    return voterIds().filter((id) => fingerprint && id !== memberId);
  }

  /** Returns what the others announce now, and remembers it. */
  #noteAnnounced(): Fingerprints {
    const announced: Fingerprints = new Map();
    for (const id of this.#otherIds()) {
      const theirs = this.#options.fingerprintOf(id);
      if (theirs === undefined) continue;
      announced.set(id, theirs);
      this.#known.set(id, theirs);
    }
    return announced;
  }

  #compare(known: Fingerprints): { readonly agreeing: number; readonly differing: readonly [bigint, string][] } {
    const ids = this.#otherIds();
    const voters = [...known].filter(([id]) => ids.includes(id));
    const differing = voters.filter(([, theirs]) => theirs !== this.#options.fingerprint);
    return { agreeing: 1 + voters.length - differing.length, differing };
  }

  #refuse(differing: readonly [bigint, string][]): void {
    const { fingerprint, onRefused } = this.#options;
    this.stop();
    const others = differing.map(([id, theirs]) => `member ${hexId(id)} with ${theirs}`).join(', ');
    onRefused(
      new FatalMemberError(
        `the members were restored from different data and cannot serve together: this one began with ${fingerprint}, ` +
          `${others}. Restore every member from the same snapshot or recovery point, with the same --bump-revision. ` +
          'If the others already serve the right data, remove this member and add it again with an empty data directory',
      ),
    );
  }
}
