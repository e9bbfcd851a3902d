import { allKeys, prefix } from '../kv/key-range.ts';
import type { Store } from '../store.ts';
import { type ContinuingOptions, SeenHistory, seenBefore } from '../watch/seen-history.ts';
import type { Mirror, MirrorOptions } from './mirror.ts';

/** A range at one revision, followed by its later changes. */
export function createMirror(store: Store, options: MirrorOptions): Mirror {
  const { signal } = options;
  const range = options.prefix === undefined ? allKeys() : prefix(options.prefix);
  const seen = new SeenHistory();
  /** The current revision. Any read returns it, but the user may have the right to read only this range. */
  const latest = async () => {
    const first = await store.kv.range(range, { limit: 1, signal });
    seen.addPage(first);
    return first.revision;
  };
  let fixed: Promise<number> | undefined;
  let isFollowed = false;
  /** Changes are reported from the revision after this one. */
  const baseRevision = () => {
    fixed ??= options.revision === undefined ? latest() : Promise.resolve(options.revision - 1);
    return fixed;
  };
  return {
    base: async function* () {
      if (options.revision !== undefined) return;
      const revision = await baseRevision();
      for await (const page of store.kv.pages(range, { revision, signal, pageSize: options.pageSize })) {
        if (!isFollowed) seen.addPage(page);
        yield page;
      }
    },
    updates: async function* () {
      const startRevision = (await baseRevision()) + 1;
      // A watch adds to what was seen, so only one can continue it.
      const watchOptions: ContinuingOptions = isFollowed
        ? { startRevision, signal }
        : { startRevision, signal, [seenBefore]: seen };
      isFollowed = true;
      yield* store.watch(range, watchOptions).batches();
    },
  };
}
