/** Random numbers in [0, 1) that depend only on the seed (Mulberry32). */
export function randomOf(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** `QUORATE_SEED`, or 1. It is printed, although how calls and faults overlap also depends on the machine. */
export function seedFor(test: string): number {
  const seed = Number(process.env.QUORATE_SEED || 1);
  console.info(`${test}: QUORATE_SEED=${seed}`);
  return seed;
}
