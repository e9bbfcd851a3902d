import type { LogEnd } from '@quorate/protocol/conventions';
import type { MemoryStorage } from '@quorate/raft';

/**
 * More terms than a cluster goes through in years. After this leap, every new entry is more recent than those of a
 * voter that was given up. So that voter cannot be elected if it returns, and sees that the log has forked.
 */
export const overrulingTerms = 1_000_000;

export function endOf(storage: MemoryStorage): LogEnd {
  return { index: storage.lastIndex(), logTerm: storage.term(storage.lastIndex()) ?? 0 };
}

/** Whether a log is less recent than another, by raft's rule for votes (paper, section 5.4.1). */
export function isBehind(end: LogEnd, other: LogEnd): boolean {
  return (end.logTerm - other.logTerm || end.index - other.index) < 0;
}

/** What a restarted member knows of another voter. */
export interface OtherVoter {
  readonly id: bigint;
  /** As it has told since this member started. */
  readonly end: LogEnd | undefined;
  readonly isReachable: boolean;
  /** False if neither this member nor a peer has seen it run. */
  readonly hasRun: boolean;
  /** The operator has decided to do without what only this voter has. */
  readonly isGivenUp: boolean;
}

/** An election, as seen by a member that has not caught up since its start. */
export interface Election {
  readonly candidate: LogEnd;
  readonly voters: readonly OtherVoter[];
  /** Whether there is evidence that its log may lack entries that it has acknowledged. */
  readonly isInDoubt: boolean;
  /** Whether a leader has shown that it does. Somebody has then run, whatever the members say. */
  readonly isOutdated?: boolean;
  /** False if neither its files nor a peer name any voter. */
  readonly knowsVoters?: boolean;
  /** Whether it still waits for reachable voters without evidence, in case its disk was rolled back unnoticed. */
  readonly isPatient: boolean;
}

export type Verdict =
  | { readonly kind: 'vote' }
  /** These may have a more recent log than the candidate. */
  | { readonly kind: 'wait'; readonly awaited: readonly bigint[] }
  /** It votes, although a voter that was given up may have committed entries that the candidate lacks. */
  | { readonly kind: 'overrule' };

/**
 * Whether a member may help to elect a candidate. If it has lost entries that it acknowledged, another voter has them,
 * and so does the most recent log of all voters. A voter that has never run has none.
 */
export function verdictOn({ candidate, voters, isInDoubt, isOutdated, knowsVoters, isPatient }: Election): Verdict {
  if (isOutdated && !knowsVoters) return { kind: 'wait', awaited: [] };
  const mayBeAhead = ({ end }: OtherVoter) => !end || isBehind(candidate, end);
  const matters = ({ end, hasRun, isReachable }: OtherVoter) =>
    (isInDoubt && (isOutdated || hasRun || end !== undefined)) || (isPatient && isReachable);
  const ahead = voters.filter((voter) => matters(voter) && mayBeAhead(voter));
  // One that was given up counts again if it is back in time.
  const awaited = ahead
    .filter(({ isGivenUp, isReachable, end }) => !isGivenUp || (isReachable && end))
    .map(({ id }) => id);
  if (awaited.length > 0) return { kind: 'wait', awaited };
  return { kind: isInDoubt && ahead.length > 0 ? 'overrule' : 'vote' };
}
