/**
 * Measures the cost of a failpoint: `node --conditions=@quorate/source src/bench/main.ts`. Each row is the same loop
 * with a failpoint written as in the server. The time of the loop without a failpoint is subtracted.
 */

import type { Failpoints } from '@quorate/ports';
import { SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { FailpointSet } from '../failpoint-set.ts';

const passes = 5_000_000;
const rounds = 40;

function newSet(): FailpointSet {
  return new FailpointSet({ clock: new VirtualClock(), random: new SeededRandom(1), crash: () => {}, print: () => {} });
}

/** Stands for code with a failpoint. It also does some work that the engine cannot optimise away. */
class Path {
  readonly #failpoints: Failpoints | undefined;
  #work = 1;

  constructor(failpoints: Failpoints | undefined) {
    this.#failpoints = failpoints;
  }

  without(): void {
    for (let pass = 0; pass < passes; pass++) this.#work = (Math.imul(this.#work, 1_103_515_245) + 12_345) | 0;
  }

  withPlace(): void {
    for (let pass = 0; pass < passes; pass++) {
      this.#work = (Math.imul(this.#work, 1_103_515_245) + 12_345) | 0;
      if (this.#failpoints?.hit('walBeforeSync') !== undefined) throw new Error('nothing is set here');
    }
  }
}

/** Processor time per pass, in nanoseconds. */
function measure(run: () => void): number {
  const before = process.cpuUsage();
  run();
  return (process.cpuUsage(before).user * 1000) / passes;
}

const other = newSet();
other.set('beforeCommit', 'print');
const rows: readonly (readonly [string, Path])[] = [
  ['off (the server was started without failpoints)', new Path(undefined)],
  ['on, and none is set', new Path(newSet())],
  ['on, and another one is set', new Path(other)],
];
// The rows take turns, so that other load on the machine affects all of them. The shortest time of each is the least
// disturbed.
const bare = rows.map(() => Number.POSITIVE_INFINITY);
const placed = rows.map(() => Number.POSITIVE_INFINITY);
for (let round = 0; round < rounds; round++) {
  for (const [row, [, path]] of rows.entries()) {
    bare[row] = Math.min(
      bare[row] as number,
      measure(() => path.without()),
    );
    placed[row] = Math.min(
      placed[row] as number,
      measure(() => path.withPlace()),
    );
  }
}
for (const [row, [what]] of rows.entries()) {
  console.log(`${what.padEnd(50)} ${Math.max(0, (placed[row] as number) - (bare[row] as number)).toFixed(2)} ns`);
}
