/** A lookup that callers are waiting for. */
interface Pending extends PromiseWithResolvers<readonly string[]> {
  askedMs: number;
}

/**
 * Lets all who ask for a name at the same time share one result, so that a slow response still reaches whoever asks
 * last. If the latest query is older than `repeatMs`, a caller sends another one, and the first to end counts.
 */
export function sharedLookups(
  ask: (name: string) => Promise<readonly string[]>,
  repeatMs: number,
): (name: string) => Promise<readonly string[]> {
  const all = new Map<string, Pending>();
  return (name) => {
    const known = all.get(name);
    if (known && performance.now() - known.askedMs < repeatMs) return known.promise;
    const pending = known ?? { ...Promise.withResolvers<readonly string[]>(), askedMs: 0 };
    pending.askedMs = performance.now();
    all.set(name, pending);
    ask(name)
      .then((found) => {
        // The query that began it may have failed meanwhile.
        all.get(name)?.resolve(found);
        all.delete(name);
      })
      .catch((error: unknown) => {
        pending.reject(error);
        if (all.get(name) === pending) all.delete(name);
      });
    return pending.promise;
  };
}
