import type { EtcdClient, WatchBatch, WatchEvent, Watcher } from '@quorate/client';
import type { KeyRange } from '@quorate/client/raw';
import { parseVersion } from '@quorate/protocol/conventions';
import { CtlError, exitCode } from '../ctl-error.ts';

/** How often to ask whether all changes have arrived. Servers look for past changes every 100 ms. */
const progressIntervalMs = 50;

/**
 * With a server that cannot be asked, this much silence means that all have arrived. It reads the rest of its history
 * for each batch, so the time grows with the number of revisions.
 */
const silenceMsMin = 1_000;
const silenceMsPerRevision = 0.1;
const silenceMsMax = 60_000;

/** Revisions with events that etcd sends a watcher in one batch. */
const batchRevisions = 1_000;

/**
 * etcd reads all the rest of its history for each batch, but only once for all watchers. So up to this many fetch
 * consecutive batches at the same time, with about this many bytes together.
 */
const watchersMax = 64;
const bytesAtOnceMax = 128 * 1024 ** 2;

/** Rough memory of an event beside its key and value, in bytes. */
const eventBytes = 500;

/**
 * Yields the changes from revision `first` up to `last`, in batches.
 *
 * @throws {CompactedError} if `first` is compacted
 */
export async function* pastChanges(
  client: EtcdClient,
  keys: string | KeyRange,
  first: number,
  last: number,
  signal: AbortSignal,
): AsyncGenerator<readonly WatchEvent[], void, undefined> {
  const status = await client.maintenance.status({ signal }).catch(() => undefined);
  const isSilent = reportsProgressEarly(status?.version ?? '');
  const silenceMs = isSilent ? silenceMsMin + (last - first) * silenceMsPerRevision : undefined;
  let [span, watchers] = [1, 1];
  for (let next = first; next <= last;) {
    const starts = Array.from({ length: watchers }, (_, at) => next + at * span).filter((start) => start <= last);
    // No fragments: the time that etcd needs to split a response grows with the square of its events.
    const opened = starts.map((startRevision) => client.watch(keys, { startRevision, signal }));
    const batches = await firstBatches(opened, silenceMs);
    if (signal.aborted) throw new CtlError(exitCode.interrupted, 'context canceled');
    watchers = watchersMax;
    for (const [at, start] of starts.entries()) {
      // The batch before has ended early, so the rest is read again.
      if (start > next) break;
      const { events, revision } = batches[at] ?? { events: [], revision: last };
      yield events.filter((event) => event.revision >= next && event.revision <= last);
      next = Math.max(next, revision + 1);
      // Where other keys change too, a batch spans more revisions, and their number varies.
      const spanned = revision - start + 1;
      span = Math.max(1, Math.min(spanned, batchRevisions), Math.floor(spanned * 0.8));
      const bytes = events.reduce(
        (sum, each) => sum + eventBytes + (each.type === 'put' ? each.kv.value.length : 0),
        1,
      );
      watchers = Math.min(watchers, Math.ceil(bytesAtOnceMax / bytes));
    }
  }
}

/** Closes each watcher after its first batch. Those that end in silence have none. */
async function firstBatches(watchers: readonly Watcher[], silenceMs?: number): Promise<(WatchBatch | undefined)[]> {
  const waiting = new Set(watchers);
  const closeAll = () => {
    for (const watcher of waiting) void watcher.close();
  };
  // The last change may be to another key, so the events alone do not tell.
  const ask = () => void [...waiting][0]?.progress().catch(() => undefined);
  const timer =
    silenceMs === undefined
      ? setInterval(ask, progressIntervalMs)
      : setTimeout(closeAll, Math.min(silenceMs, silenceMsMax));
  const firstOf = async (watcher: Watcher) => {
    for await (const batch of watcher.batches()) {
      waiting.delete(watcher);
      timer.refresh();
      return batch;
    }
    return undefined;
  };
  try {
    return await Promise.all(watchers.map(firstOf));
  } finally {
    clearTimeout(timer);
    closeAll();
  }
}

/** Before 3.4.31 and 3.5.13, etcd may answer a request for progress before it has sent all past changes. */
function reportsProgressEarly(text: string): boolean {
  const { major = 0, minor = 0, patch = 0 } = parseVersion(text) ?? {};
  return major === 3 && (minor < 4 || (minor === 4 && patch < 31) || (minor === 5 && patch < 13));
}
