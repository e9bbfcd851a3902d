import { type KeyRange, type Page, readInPages } from '../../paging/read-in-pages.ts';
import { type KeyValue, range } from '../gateway/key-value.ts';

/** A page with values takes a browser some milliseconds to decode. */
const pageSize = { keysFirst: 20, keysMax: 1_000, bytesMax: 1024 * 1024 };

/** Longest pause between two pages, in milliseconds. */
const pauseMsMax = 200;

/** A page as the browser reads it. */
export interface KeyPage extends Page {
  readonly keyValues: readonly KeyValue[];
}

/**
 * Reads all keys of some ranges at one revision, page by page. In between, it leaves the server as much time for
 * others as it has used. Rejects with a `GatewayError`.
 */
export async function* readPages(
  ranges: readonly KeyRange[],
  revision: number,
  signal: AbortSignal,
  { keysOnly = false } = {},
): AsyncGenerator<KeyPage, void, undefined> {
  let pauseMs = 0;
  yield* readInPages(ranges, pageSize, async ({ key, end }, limit): Promise<KeyPage> => {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    signal.throwIfAborted();
    const startMs = performance.now();
    const page = await range(key, { end, revision, limit, keysOnly }, { signal });
    pauseMs = Math.min(performance.now() - startMs, pauseMsMax);
    return page;
  });
}
