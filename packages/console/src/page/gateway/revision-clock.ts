/**
 * Maps revisions to times. etcd does not store when a change was made. This page reads the latest revision every few
 * seconds, so it knows when revisions were created while it was open. Of older ones it only knows that they are older.
 */
interface Sample {
  readonly revision: number;
  readonly timeMs: number;
}

/** About an hour and a half, with one sample every five seconds. */
const samplesMax = 1_000;

const samples: Sample[] = [];

export function noteRevision(revision: number, timeMs = Date.now()): void {
  const last = samples.at(-1);
  if (last !== undefined && revision <= last.revision) return;
  samples.push({ revision, timeMs });
  if (samples.length > samplesMax) samples.shift();
}

/**
 * When a revision was created. `isBefore` means that it already existed when the page was opened. `undefined` if
 * unknown.
 */
export function timeOfRevision(revision: number): { readonly timeMs: number; readonly isBefore: boolean } | undefined {
  const index = samples.findIndex((sample) => sample.revision >= revision);
  const sample = samples[index];
  return sample && { timeMs: sample.timeMs, isBefore: index === 0 };
}
