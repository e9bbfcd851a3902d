import { keyAfter } from '@quorate/protocol/conventions';
import { isOpenEnd } from '@quorate/protocol/key-order';
import { type Bytes, compareBytes, prefixEnd, startsWith } from '../gateway/bytes.ts';
import { type KeyValue, range } from '../gateway/key-value.ts';

/** An entry on one level of the tree: a key, or a folder of all keys with the same name up to the next separator. */
export type LevelEntry =
  | { readonly kind: 'key'; readonly keyValue: KeyValue }
  | { readonly kind: 'folder'; readonly prefix: Bytes; readonly count: number | undefined };

export interface LevelQuery {
  /** The common prefix of all keys on the level. Folder names start after it. */
  readonly prefix: Bytes;
  readonly from: Bytes;
  readonly end: Bytes;
  /** The byte that ends a folder name; `undefined` for a flat list. */
  readonly separator: number | undefined;
  /** 0 for the latest. */
  readonly revision: number;
}

export interface LevelPage {
  readonly entries: readonly LevelEntry[];
  /** The key at which the next page starts. */
  readonly next: Bytes | undefined;
  /** The revision of this page. Later pages must use the same one. */
  readonly revision: number;
  /** Number of keys from the start of this page on, including those in folders. */
  readonly count: number;
}

/**
 * Maximum number of entries per page. It fills any screen, and even 100 large folders, which need a request each, load
 * quickly.
 */
const entriesMax = 100;

/**
 * Time limit for filling a page, in milliseconds. After that, it is shown as it is, because etcd answers slowly if the
 * store is large, and every folder needs a request.
 */
const fillMsMax = 300;

/** Number of keys to fetch at a time. */
const keysMax = 200;

/**
 * Lists one level. etcd has no folders, so the keys inside one are skipped. Their number is the difference between two
 * counts.
 */
export async function listLevel(query: LevelQuery, signal: AbortSignal): Promise<LevelPage> {
  const startMs = performance.now();
  const entries: LevelEntry[] = [];
  let { revision } = query;
  let from: Bytes | undefined = Uint8Array.from(query.from);
  let firstCount: number | undefined;
  /** A folder that continued past the end of the last response, with the number of keys counted from its start. */
  let cut: { readonly prefix: Bytes; readonly countFrom: number } | undefined;
  while (from !== undefined) {
    const response = await range(
      from,
      // The member that reported this revision has it, so later reads need no quorum.
      { end: query.end, revision, limit: keysMax, keysOnly: true, serializable: firstCount !== undefined },
      { signal },
    );
    if (revision === 0) revision = response.revision;
    firstCount ??= response.count;
    if (cut !== undefined) entries.push({ kind: 'folder', prefix: cut.prefix, count: cut.countFrom - response.count });
    cut = undefined;
    const isFull = entries.length >= entriesMax || (entries.length > 0 && performance.now() - startMs > fillMsMax);
    if (isFull) return { entries, next: response.count > 0 ? from : undefined, revision, count: firstCount };
    const { keyValues } = response;
    let i = 0;
    while (i < keyValues.length && entries.length < entriesMax) {
      const keyValue = keyValues[i] as KeyValue;
      const folder = folderOf(keyValue.key, query);
      if (folder === undefined) {
        entries.push({ kind: 'key', keyValue });
        i++;
        continue;
      }
      const start = i;
      while (i < keyValues.length && startsWith((keyValues[i] as KeyValue).key, folder)) i++;
      if (i === keyValues.length && response.more) cut = { prefix: folder, countFrom: response.count - start };
      else entries.push({ kind: 'folder', prefix: folder, count: i - start });
    }
    if (cut !== undefined) from = within(prefixEnd(cut.prefix), query.end);
    else if (i < keyValues.length) from = (keyValues[i] as KeyValue).key;
    else if (response.more) from = keyAfter((keyValues.at(-1) as KeyValue).key);
    else from = undefined;
    if (cut !== undefined && from === undefined) {
      entries.push({ kind: 'folder', prefix: cut.prefix, count: cut.countFrom });
    }
    if (cut === undefined && entries.length >= entriesMax) break;
  }
  return { entries, next: from, revision, count: firstCount ?? 0 };
}

/** The query for a folder on a level: all its keys that are in the range of the level. */
export function levelInside(level: LevelQuery, folder: Bytes): LevelQuery {
  return {
    ...level,
    prefix: folder,
    from: compareBytes(level.from, folder) > 0 ? level.from : folder,
    end: within(prefixEnd(folder), level.end) ?? level.end,
  };
}

/**
 * The folder that a key belongs to on this level. A leading separator is part of the first name, as in `/registry/`.
 */
function folderOf(key: Bytes, { prefix, separator }: LevelQuery): Bytes | undefined {
  if (separator === undefined) return undefined;
  const at = key.indexOf(separator, prefix.length + 1);
  return at < 0 ? undefined : key.slice(0, at + 1);
}

/** Returns `undefined` at the end of the range. A single zero byte as `end` means no upper bound. */
function within(from: Bytes, end: Bytes): Bytes | undefined {
  if (from.length === 1 && from[0] === 0) return undefined;
  return isOpenEnd(end) || compareBytes(from, end) < 0 ? from : undefined;
}
