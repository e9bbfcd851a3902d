import type { Setup } from './setups.ts';
import type { World } from './world.ts';

/** Something that happens to operators, and what they expect of it. It runs on Quorate and on etcd. */
export interface Scenario {
  /** What is expected, as a sentence. It must be unique. */
  readonly name: string;
  /** Throws if the expectation is not met. Whatever it starts, mounts or writes ends with it. */
  run(world: World): Promise<void>;
  /** How its members are deployed. By default, they have no TLS and no option of ours. */
  readonly setup?: Setup;
  /** Whether it repeats another with a change. Tests run it only with `QUORATE_CASES=many`. */
  readonly isVariation?: boolean;
  /** Whether it goes on with a new cluster on an empty disk. That has no version to hold, so no variation holds one. */
  readonly foundsAnew?: boolean;
  /** A shell command that fails on machines which lack something for it. It is left out there. */
  readonly needs?: string;
  /** Whether it is about something that etcd lacks, and so does not run there. */
  readonly isOnlyOurs?: boolean;
  /** What etcd does instead, if it does not meet the expectation. */
  readonly etcdFails?: string;
  /** Set if Quorate is meant to fail. */
  readonly difference?: Difference;
}

/** A deliberate difference from etcd. */
export interface Difference {
  /** Words of its item under "What differs from etcd" in docs/reference.md. The item must say "because". */
  readonly listedAs: string;
  /** The failure that is meant. */
  readonly failsWith: RegExp;
}

/** How a scenario went on one program. */
export interface Outcome {
  /** Why the expectation was not met. */
  readonly failure?: string;
  /** The last lines of the members' logs, after a failure. */
  readonly logs?: string;
  /** What `World.timed` has measured, in milliseconds. It is shown, and not judged. */
  readonly timesMs: Readonly<Record<string, number>>;
}
