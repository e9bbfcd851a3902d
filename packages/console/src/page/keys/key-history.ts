import { nameMatcher } from '../../matching/name-matcher.ts';
import type { KeyRange } from '../../paging/read-in-pages.ts';
import { toBase64 } from '../gateway/bytes.ts';
import { GatewayError } from '../gateway/call.ts';
import { readHistoryCost, refuseStall } from '../gateway/history-cost.ts';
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

/** After this much silence, in milliseconds, the server is asked whether it is still reading its history. */
const silenceMs = 1_000;

/** Other clients' watchers may be what is behind, so the wait for it ends after this many milliseconds. */
const catchUpMsMax = 120_000;

/**
 * Fetches all changes of a key since the last compaction, newest first, including deletions and earlier incarnations.
 * The server has to scan the history of the whole store.
 */
export async function wholeHistory(key: Uint8Array, signal: AbortSignal): Promise<readonly Version[]> {
  const versions: Version[] = [];
  await replay({ key }, 'quoratectl history KEY, which reads a snapshot', signal, ({ keyValue, isDelete }) => {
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
    await replay({ key, end, onlyDeletions: true }, 'quoratectl diff PREFIX --rev REVISION', signal, ({ keyValue }) => {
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

/**
 * Reports the events between the last compaction and now.
 *
 * @param instead what to run for an etcd that this would stall
 */
async function replay(
  query: WatchQuery,
  instead: string,
  signal: AbortSignal,
  onEvent: (event: WatchEvent) => void,
): Promise<void> {
  const before = await readHistoryCost(signal);
  refuseStall(before, instead);
  const isBehind = async () => (await readHistoryCost(signal)).watchersBehind > before.watchersBehind;
  let startRevision: number | undefined = 1;
  while (startRevision !== undefined) {
    startRevision = await replayFrom({ ...query, startRevision }, isBehind, signal, onEvent);
  }
}

/**
 * A watch does not say when it has sent all past events, and is silent for as long as it reads changes of other keys.
 * So it is stopped after a silence that began when the server had no further watcher behind.
 *
 * If the revision to start with has been compacted, resolves with the first one that is still available.
 */
async function replayFrom(
  query: WatchQuery,
  isBehind: () => Promise<boolean>,
  signal: AbortSignal,
  onEvent: (event: WatchEvent) => void,
): Promise<number | undefined> {
  const done = new AbortController();
  const responses = watch(query, AbortSignal.any([signal, done.signal]));
  try {
    let response = await responses.next();
    const newest = response.value?.revision ?? 0;
    for (; !response.done; response = await unlessCaughtUp(responses.next(), isBehind)) {
      const { events, compactRevision } = response.value;
      if (compactRevision !== undefined) return compactRevision;
      for (const event of events) onEvent(event);
      // Keys that change all the time leave no silence.
      if ((events.at(-1)?.keyValue.modRevision ?? -1) >= newest) break;
    }
    return undefined;
  } finally {
    done.abort();
  }
}

async function unlessCaughtUp<Answer>(
  next: Promise<IteratorResult<Answer, void>>,
  isBehind: () => Promise<boolean>,
): Promise<IteratorResult<Answer, void>> {
  const afterSilence = () =>
    Promise.race([next, new Promise<undefined>((resolve) => window.setTimeout(resolve, silenceMs, undefined))]);
  let response = await afterSilence();
  for (let waitedMs = 0; response === undefined; waitedMs += silenceMs) {
    if (waitedMs >= catchUpMsMax) throw new Error('The server has not finished reading its history.');
    const wasBehind = await isBehind();
    response = (await afterSilence()) ?? (wasBehind ? undefined : { done: true, value: undefined });
  }
  return response;
}
