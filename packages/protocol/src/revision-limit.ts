/**
 * The highest revision that a member starts with. Revisions are numbers, which are exact below 2^53, and this leaves
 * room for 2 × 10^11 writes. Only `--bump-revision` gets anywhere near it.
 */
export const startRevisionMax = 9_007e12;

/** The highest revision that a restore may result in. It is lower, so that the member can be started again later. */
export const restoredRevisionMax = 9e15;

/** The clock's revision counts from here: 2026-01-01 UTC. */
const clockStartMs = Date.UTC(2026, 0, 1);

/** A clock that shows less has not been set: 2026-07-01 UTC. */
const plausibleMsMin = Date.UTC(2026, 6, 1);

/** More revisions than a cluster gives out on average, so that the clock stays ahead of it. */
const revisionsPerMs = 10;

/** The clock stops here, in 2054, because some clients print only 14 digits of a revision. */
const clockedRevisionMax = 9e12;

/** A restore that cannot use the clock adds at least this. It is what etcd's manual recommends. */
export const revisionJump = 1e9;

/** A revision from here on has been raised by the clock, or by hand. No cluster gets here by writing. */
export const clockedRevisionMin = 1e11;

/**
 * The revision at which a cluster goes on after a restore, above all that the old cluster gave out.
 *
 * It is the clock's revision, with nothing added: a cluster that runs ahead of the clock would meet its own revisions
 * again after a later restore from an older snapshot. If the clock is not set, or not above `revision`, it says nothing
 * about the old cluster, and a jump has to do.
 */
export function revisionAfterRestore(revision: number, wallMs: number): number {
  const clocked = Math.min(Math.floor((wallMs - clockStartMs) * revisionsPerMs), clockedRevisionMax);
  if (wallMs >= plausibleMsMin && clocked > revision) return clocked;
  return Math.min(revision + Math.max(clocked, revisionJump), Math.max(clockedRevisionMax, revision + revisionJump));
}
