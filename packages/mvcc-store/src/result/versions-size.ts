import { knob } from '@quorate/ports';
import type { Computation } from '@quorate/scheduler';
import type { WorkSlice } from '../state/work-slice.ts';
import { delimitedSize } from './delimited.ts';

/** Versions that are added up in one slice. Each is somewhere else in memory, so they take about a millisecond. */
const sliceVersions = knob('measuredSliceVersions', 10_000, 2);

const known = new WeakMap<readonly Uint8Array[], number>();

/** The bytes that encoded KeyValues take as fields of a response. */
export function versionsSize(kvs: readonly Uint8Array[]): number {
  return (kvs.length > sliceVersions.max ? known.get(kvs) : undefined) ?? sizeBetween(kvs, 0, kvs.length);
}

/** Adds up a long list that is complete in slices, so that {@link versionsSize} is quick when the request is logged. */
export function* measureAhead(kvs: readonly Uint8Array[], slice: WorkSlice): Computation<void> {
  if (kvs.length <= sliceVersions.max) return;
  let size = 0;
  for (let from = 0; from < kvs.length; from += sliceVersions.max) {
    yield* slice.pause();
    size += sizeBetween(kvs, from, Math.min(kvs.length, from + sliceVersions.max));
  }
  known.set(kvs, size);
}

function sizeBetween(kvs: readonly Uint8Array[], from: number, to: number): number {
  let size = 0;
  for (let at = from; at < to; at++) size += delimitedSize((kvs[at] as Uint8Array).length);
  return size;
}
