/**
 * The highest revision that a member starts with. Revisions are numbers, which are exact below 2^53, and this leaves
 * room for 2 × 10^11 writes. Only `--bump-revision` gets anywhere near it.
 */
export const startRevisionMax = 9_007e12;

/** The highest revision that a restore may result in. It is lower, so that the member can be started again later. */
export const restoredRevisionMax = 9e15;
