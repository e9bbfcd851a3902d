import { useRef } from 'preact/hooks';
import type { KeyRange } from '../../../paging/read-in-pages.ts';
import type { Bytes } from '../../gateway/bytes.ts';
import { range } from '../../gateway/key-value.ts';
import { type RequestState, useResponse } from '../../shell/use-response.ts';

/** Number of keys whose names are shown. */
const shownMax = 100;

/** What some ranges contain. */
export interface Overview {
  readonly count: number;
  /** The first keys. */
  readonly keys: readonly Bytes[];
  /** The revision at which the keys were counted. */
  readonly revision: number;
}

/** Counts the keys of some ranges at a revision; 0 for the latest. */
export function useOverview(ranges: readonly KeyRange[], at: number): RequestState<Overview> {
  // A login repeats requests, but a dialog has made its plan for the keys of the first response.
  const first = useRef<Overview>(undefined);
  return useResponse(async (signal) => {
    if (first.current !== undefined) return first.current;
    let overview: Overview = { count: 0, keys: [], revision: at };
    for (const { key, end } of ranges) {
      const limit = Math.max(1, shownMax - overview.keys.length);
      const response = await range(key, { end, limit, keysOnly: true, revision: overview.revision }, { signal });
      const keys = [...overview.keys, ...response.keyValues.map((each) => each.key)].slice(0, shownMax);
      overview = { count: overview.count + response.count, keys, revision: overview.revision || response.revision };
    }
    first.current ??= overview;
    return first.current;
  }, []);
}
