import type { EtcdClient, WatchEvent } from '@quorate/client';
import type { KeyRange } from '@quorate/client/raw';
import { parseVersion } from '@quorate/protocol';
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
  // No fragments: the time that etcd needs to split a response grows with the square of its events.
  const watcher = client.watch(keys, { startRevision: first, signal });
  let isComplete = false;
  const end = () => {
    isComplete = true;
    void watcher.close();
  };
  // The last change may be to another key, so the events alone do not tell.
  const isAsking = !reportsProgressEarly(status?.version ?? '');
  const timer = isAsking
    ? setInterval(() => void watcher.progress().catch(() => undefined), progressIntervalMs)
    : setTimeout(end, Math.min(silenceMsMin + (last - first) * silenceMsPerRevision, silenceMsMax));
  try {
    for await (const { events, revision } of watcher.batches()) {
      yield events.filter((event) => event.revision <= last);
      if (revision >= last) return;
      if (!isAsking) timer.refresh();
    }
  } finally {
    clearTimeout(timer);
  }
  if (!isComplete) throw new CtlError(exitCode.interrupted, 'context canceled');
}

/** Before 3.4.31 and 3.5.13, etcd may answer a request for progress before it has sent all past changes. */
function reportsProgressEarly(text: string): boolean {
  const { major = 0, minor = 0, patch = 0 } = parseVersion(text) ?? {};
  return major === 3 && (minor < 4 || (minor === 4 && patch < 31) || (minor === 5 && patch < 13));
}
