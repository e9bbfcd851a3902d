/** Runs all slices of some work without a pause. It must not wait for anything. */
export function allAtOnce<Result>(slices: Generator<unknown, Result, void>): Result {
  for (;;) {
    const slice = slices.next();
    if (slice.done) return slice.value;
  }
}
