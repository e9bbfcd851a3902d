import type { RaftMessage } from '@quorate/protocol';
import { standingIn } from '@quorate/protocol/conventions';
import type { RawNode } from '@quorate/raft';
import type { MemberOptions } from '../member-options.ts';
import type { PeerTransport } from '../peers/peer-transport.ts';

/**
 * How well a member is suited to lead, as one number; higher is better. It is the member's priority, unless that is
 * overridden by one of the two values below all priorities.
 */
export type Standing = number;

/** Priorities range from the negative of this to this. */
const leaderPriorityMax = 1000;

/** The member can lead, but would be slow. */
export const slow: Standing = -leaderPriorityMax - 1;

/** The member must not lead, because it is damaged or about to stop. */
export const unfit: Standing = -leaderPriorityMax - 2;

/** A voter that could take over. */
export interface Successor {
  readonly id: bigint;
  readonly standing: Standing;
  /** For how long it has had this standing, responded and kept up without a break; undefined if it does not now. */
  readonly steadyMs: number | undefined;
}

export interface SuccessorsOptions extends Pick<MemberOptions, 'clock' | 'electionMs'> {
  readonly node: Pick<RawNode, 'status'>;
  readonly transport: Pick<PeerTransport, 'activeSinceMs'>;
}

interface Report {
  readonly standing: Standing;
  steadySinceMs: number;
  heardMs: number;
}

/** What a leader knows about the members that could take over from it. */
export class Successors {
  readonly #options: SuccessorsOptions;
  readonly #reports = new Map<bigint, Report>();
  /** The commit index at the last `review`, and at the one before. A follower that lacks the earlier one is behind. */
  #reviewedIndex = 0;
  #dueIndex = 0;

  constructor(options: SuccessorsOptions) {
    this.#options = options;
  }

  /** Takes note of a heartbeat response. */
  heard(response: RaftMessage): void {
    const { from } = response;
    const { clock, electionMs } = this.#options;
    const nowMs = clock.monotonicMs();
    const standing = standingIn(response);
    const report = this.#reports.get(from);
    if (report?.standing === standing && nowMs - report.heardMs < electionMs) report.heardMs = nowMs;
    else this.#reports.set(from, { standing, steadySinceMs: nowMs, heardMs: nowMs });
  }

  /** Checks which followers keep up. Call it once an election timeout. */
  review(): void {
    const { progress, hardState } = this.#options.node.status();
    this.#dueIndex = this.#reviewedIndex;
    this.#reviewedIndex = hardState.commit;
    for (const { id, matchIndex } of progress) {
      const report = this.#reports.get(id);
      if (report && matchIndex < this.#dueIndex) report.steadySinceMs = this.#options.clock.monotonicMs();
    }
  }

  /** Forgets everything, because the leader has changed. */
  reset(): void {
    this.#reports.clear();
    this.#reviewedIndex = 0;
    this.#dueIndex = 0;
  }

  hasReported(id: bigint): boolean {
    return this.#reports.has(id);
  }

  isUnfit(id: bigint): boolean {
    return this.#reports.get(id)?.standing === unfit;
  }

  /**
   * The reachable voters that are not unfit, best first: those that keep up, then by standing, by the length of their
   * log, and by how long they have been reachable.
   */
  list(): Successor[] {
    const { clock, node, transport, electionMs } = this.#options;
    const nowMs = clock.monotonicMs();
    const status = node.status();
    const candidates = status.progress.flatMap(({ id, isLearner, matchIndex }) => {
      const activeSinceMs = transport.activeSinceMs(id);
      if (id === status.id || isLearner || activeSinceMs === undefined || this.isUnfit(id)) return [];
      const report = this.#reports.get(id);
      const keepsUp = report && nowMs - report.heardMs < electionMs / 2 && matchIndex >= this.#dueIndex;
      const steadyMs = keepsUp ? nowMs - report.steadySinceMs : undefined;
      return [{ id, standing: report?.standing ?? 0, steadyMs, matchIndex, activeSinceMs }];
    });
    return candidates.sort(
      (a, b) =>
        Number(a.steadyMs === undefined) - Number(b.steadyMs === undefined) ||
        b.standing - a.standing ||
        b.matchIndex - a.matchIndex ||
        a.activeSinceMs - b.activeSinceMs,
    );
  }
}
