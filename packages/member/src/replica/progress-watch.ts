import type { RawNode } from '@quorate/raft';
import type { MemberOptions } from './member-options.ts';

/** How often the log is looked at in an election timeout. */
const looksPerElection = 4;

/** After this many election timeouts without a commit, the cluster counts as unable to write. */
const stalledElections = 3;

/** With more marks than this, every second one is dropped, which only makes a lag look shorter. */
const marksMax = 512;

export interface ProgressWatchOptions extends Pick<MemberOptions, 'clock' | 'electionMs'> {
  readonly node: Pick<RawNode, 'status'>;
}

/**
 * Times what a log waits for. Heartbeats show neither a follower that stores nothing nor a quorum that commits nothing:
 * they pass a disk that hangs, and a link that drops only large packets.
 */
export class ProgressWatch {
  readonly #options: ProgressWatchOptions;
  /** When the log was first seen to end at an index, under this leader. Oldest first. */
  #marks: { readonly index: number; readonly atMs: number }[] = [];
  #leaderId = 0n;
  #lookedMs = Number.NEGATIVE_INFINITY;
  #committedIndex = 0;
  #committedMs = 0;

  constructor(options: ProgressWatchOptions) {
    this.#options = options;
  }

  /** Call it in every turn. */
  observe(): void {
    const { clock, electionMs } = this.#options;
    if (clock.monotonicMs() - this.#lookedMs >= electionMs / looksPerElection) this.#look();
  }

  /** For how long an entry has waited while none was committed, in milliseconds. 0 without a leader. */
  get commitStalledMs(): number {
    this.#look();
    return Math.min(this.#lagMs(this.#committedIndex), this.#lookedMs - this.#committedMs);
  }

  /** Whether there is a leader, but writes do not get through. */
  get isStalled(): boolean {
    return this.commitStalledMs > stalledElections * this.#options.electionMs;
  }

  /** On the leader, the age of the oldest entry that each other member has not stored, in milliseconds. */
  get followerLagsMs(): ReadonlyMap<bigint, number> {
    const { id, progress } = this.#look();
    const others = this.#leaderId === id ? progress.filter((each) => each.id !== id) : [];
    return new Map(others.map((each) => [each.id, this.#lagMs(each.matchIndex)]));
  }

  #lagMs(index: number): number {
    return this.#lookedMs - (this.#marks.find((mark) => mark.index > index)?.atMs ?? this.#lookedMs);
  }

  #look(): ReturnType<RawNode['status']> {
    const status = this.#options.node.status();
    const { leaderId, lastIndex, hardState, progress } = status;
    const atMs = this.#options.clock.monotonicMs();
    this.#lookedMs = atMs;
    if (hardState.commit !== this.#committedIndex) this.#committedMs = atMs;
    this.#committedIndex = hardState.commit;
    const matches = leaderId === status.id ? progress.map(({ matchIndex }) => matchIndex) : [];
    const doneIndex = Math.min(hardState.commit, ...matches);
    const isKept = leaderId === this.#leaderId && leaderId !== 0n;
    this.#leaderId = leaderId;
    this.#marks = isKept ? this.#marks.filter(({ index }) => index > doneIndex && index <= lastIndex) : [];
    if (this.#marks.length >= marksMax) this.#marks = this.#marks.filter((_, at) => at % 2 === 0);
    if (lastIndex > (this.#marks.at(-1)?.index ?? doneIndex)) this.#marks.push({ index: lastIndex, atMs });
    return status;
  }
}
