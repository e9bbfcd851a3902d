import { mark } from '@quorate/ports';
import type { Slices } from '@quorate/scheduler';
import type { StoreState } from '../state/store-state.ts';
import type { Writing } from './writing.ts';

/** Runs a request and publishes its changes. The backend commits no part of it on its own. */
export function* writeInSlices<Result>(
  writing: Writing,
  state: StoreState,
  run: (writing: Writing) => Slices<Result>,
  publish: (writing: Writing) => void,
): Slices<Result> {
  let complete: (() => void) | undefined;
  let result: Result;
  try {
    const slices = run(writing);
    let slice = slices.next();
    for (; !slice.done; slice = slices.next()) {
      if (writing.changes.length > 0) complete ??= state.backend.beginChange();
      mark('a write takes another turn');
      yield slice.value;
    }
    result = slice.value;
  } catch (cause) {
    throw interruption(cause, writing);
  }
  publish(writing);
  complete?.();
  return result;
}

/**
 * The error to throw for one that ended a request. After the first change, it must stop the member. Otherwise it would
 * continue with half a request, while other members have applied all of it or none.
 */
export function interruption(cause: unknown, { changes, revision }: Writing): unknown {
  if (changes.length === 0) return cause;
  // The error for a damaged database names the place, and members do not treat it as the result of a request.
  if (!(cause instanceof Error) || ('code' in cause && cause.code === 'corrupt')) return cause;
  return new Error(`revision ${revision} failed after part of it was written: ${String(cause)}`, { cause });
}
