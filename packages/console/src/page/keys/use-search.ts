import { useEffect, useState } from 'preact/hooks';
import type { KeyRange } from '../../paging/read-in-pages.ts';
import type { SearchProgress, SearchRequest } from '../../server/search/search-messages.ts';
import { type Bytes, fromBase64, toBase64 } from '../gateway/bytes.ts';
import { isAborted, messages } from '../gateway/call.ts';

/** A key whose name or value contains the text. */
export interface Found {
  readonly key: Bytes;
  /** The part of the value around the text. */
  readonly excerpt: string | undefined;
}

export interface SearchState {
  readonly found: readonly Found[];
  readonly searched: number;
  readonly total: number | undefined;
  /** `cut` means that there are more matches than are shown. */
  readonly end: 'complete' | 'cut' | 'stopped' | undefined;
  readonly error: Error | undefined;
}

/** Pause in typing, in milliseconds, after which a search begins. */
const typingMs = 200;

const atFirst: SearchState = { found: [], searched: 0, total: undefined, end: undefined, error: undefined };

/** Searches names or values while a component is shown, and again when one of the arguments changes. */
export function useSearch(
  query: Omit<SearchRequest, 'ranges'>,
  ranges: readonly KeyRange[],
  changes: number,
): SearchState & { readonly stop: () => void } {
  const [state, setState] = useState(atFirst);
  const [running, setRunning] = useState<AbortController>();
  const request = { ...query, ranges: ranges.map(({ key, end }) => ({ key: toBase64(key), end: toBase64(end) })) };
  const question = JSON.stringify(request);
  useEffect(() => {
    const current = new AbortController();
    const { signal } = current;
    setRunning(current);
    const search = async () => {
      let latest = atFirst;
      // Matches of the text before stay until there are new ones.
      for await (const progress of messages<SearchProgress>('../console/search', request, { signal })) {
        const { matches, searched, total = latest.total, end } = progress;
        const more = matches.map(({ key, excerpt }) => ({ key: fromBase64(key), excerpt }));
        latest = { ...latest, found: [...latest.found, ...more], searched, total, end };
        setState(latest);
      }
    };
    const timer = window.setTimeout(() => {
      search().catch((error: Error) => {
        if (!isAborted(signal)) setState((last) => ({ ...last, error, end: 'stopped' }));
      });
    }, typingMs);
    return () => {
      window.clearTimeout(timer);
      current.abort();
    };
  }, [question, changes]);
  const stop = () => {
    running?.abort();
    setState((last) => ({ ...last, end: 'stopped' }));
  };
  return { ...state, stop };
}
