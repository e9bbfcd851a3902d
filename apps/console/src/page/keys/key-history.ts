import { nameMatcher } from '../../matching/name-matcher.ts';
import type { KeyRange } from '../../paging/read-in-pages.ts';
import { toBase64 } from '../gateway/bytes.ts';
import { GatewayError } from '../gateway/call.ts';
import { type KeyValue, range } from '../gateway/key-value.ts';
import { type WatchEvent, type WatchQuery, watch } from '../gateway/watch.ts';

/** The state of a key from one revision until its next change. */
export interface Version {
  readonly revision: number;
  /** `undefined` after a deletion. */
  readonly keyValue: KeyValue | undefined;
}

export interface HistoryPage {
  /** Newest first. */
  readonly versions: readonly Version[];
  /** Why there are no older versions; `undefined` if there may be more. */
  readonly end: 'created' | 'compacted' | undefined;
}

/** Number of versions to fetch at a time. Each needs a request. */
const pageVersions = 20;

/**
 * Fetches the versions of a key before a revision, back to its creation. Each of these reads is cheap for the server,
 * whereas a watch on past revisions has to scan the changes of the whole store.
 */
export async function versionsBefore(key: Uint8Array, revision: number, signal: AbortSignal): Promise<HistoryPage> {
  const versions: Version[] = [];
  let before = revision;
  while (versions.length < pageVersions) {
    try {
      const { keyValues } = await range(key, { revision: before - 1, serializable: true }, { signal });
      const [keyValue] = keyValues;
      if (keyValue === undefined) return { versions, end: 'created' };
      versions.push({ revision: keyValue.modRevision, keyValue });
      if (keyValue.version === 1) return { versions, end: 'created' };
      before = keyValue.modRevision;
    } catch (error) {
      if (!isCompacted(error)) throw error;
      return { versions, end: 'compacted' };
    }
  }
  return { versions, end: undefined };
}

function isCompacted(error: unknown): boolean {
  return error instanceof GatewayError && error.message.includes('has been compacted');
}

/**
 * If the server sends nothing for this long, in milliseconds, it has scanned its whole history. etcd reads about a
 * million changes per second.
 */
const firstSilenceMs = 5_000;

/** After the first response, the others follow immediately. */
const laterSilenceMs = 1_500;

/**
 * Fetches all changes of a key since the last compaction, newest first, including deletions and earlier incarnations.
 * The server has to scan the history of the whole store.
 */
export async function wholeHistory(key: Uint8Array, signal: AbortSignal): Promise<readonly Version[]> {
  const versions: Version[] = [];
  await replay({ key }, signal, ({ keyValue, isDelete }) => {
    versions.push({ revision: keyValue.modRevision, keyValue: isDelete ? undefined : keyValue });
  });
  return versions.reverse();
}

/** Number of deleted keys to list. Each needs a request. */
const deletedMax = 100;

/**
 * Finds the keys with a text in their name that were deleted since the last compaction and are still gone, newest
 * first.
 */
export async function findDeleted(
  text: string,
  ranges: readonly KeyRange[],
  signal: AbortSignal,
): Promise<{ readonly deleted: readonly KeyValue[]; readonly isCut: boolean }> {
  const matches = nameMatcher(text);
  const found = new Map<string, KeyValue>();
  let isCut = false;
  for (const { key, end } of ranges) {
    await replay({ key, end, onlyDeletions: true }, signal, ({ keyValue }) => {
      if (!matches(keyValue.key)) return;
      const name = toBase64(keyValue.key);
      found.delete(name);
      found.set(name, keyValue);
      if (found.size > deletedMax) isCut = found.delete(found.keys().next().value ?? '');
    });
  }
  const deleted: KeyValue[] = [];
  for (const each of found.values()) {
    if ((await range(each.key, { keysOnly: true, serializable: true }, { signal })).count === 0) deleted.push(each);
  }
  return { deleted: deleted.sort((a, b) => b.modRevision - a.modRevision), isCut };
}

/** Reports the events between the last compaction and now. */
async function replay(query: WatchQuery, signal: AbortSignal, onEvent: (event: WatchEvent) => void): Promise<void> {
  let startRevision: number | undefined = 1;
  while (startRevision !== undefined) startRevision = await replayFrom({ ...query, startRevision }, signal, onEvent);
}

/** If the revision to start with has been compacted, resolves with the first one that is still available. */
async function replayFrom(
  query: WatchQuery,
  signal: AbortSignal,
  onEvent: (event: WatchEvent) => void,
): Promise<number | undefined> {
  const silence = new AbortController();
  const endAfter = (ms: number) => window.setTimeout(() => silence.abort(), ms);
  let timer = endAfter(firstSilenceMs);
  try {
    let newest: number | undefined;
    for await (const { events, compactRevision, revision } of watch(query, AbortSignal.any([signal, silence.signal]))) {
      if (compactRevision !== undefined) return compactRevision;
      newest ??= revision;
      for (const event of events) onEvent(event);
      // Keys that change all the time leave no silence.
      if ((events.at(-1)?.keyValue.modRevision ?? -1) >= newest) break;
      window.clearTimeout(timer);
      timer = endAfter(laterSilenceMs);
    }
  } catch (error) {
    // A watch does not end by itself, so this one is stopped when no more events arrive.
    if (!silence.signal.aborted) throw error;
  } finally {
    window.clearTimeout(timer);
  }
  return undefined;
}
