import type { KeyUsage, UsageResponse } from '@quorate/protocol';
import type { Advice, Steps } from './advice.ts';

/** A step that frees less than this share of the database is not worth advising. */
const shareWorthwhile = 0.1;

/** Above this share of the database, the keys that exist are a cause of their own. */
const liveShareMax = 0.5;

const prefixesNamed = 3;

/** Longer names are cut. A key can have a megabyte. */
const nameBytesMax = 200;

type Sizes = Pick<KeyUsage, 'name' | 'liveBytes' | 'historyBytes'>;

/** The part of a response of `quoratepb.Usage` that the advice depends on. It must be about all keys. */
export interface SpaceUsage extends Pick<UsageResponse, 'dbSize' | 'dbSizeInUse'> {
  readonly total: (Sizes & { readonly prefixes: readonly Sizes[] }) | undefined;
  readonly rewrittenKeys: readonly Sizes[];
}

/** What fills a database, and what helps. */
export interface SpaceAdvice {
  /** Names the largest prefixes, and a key whose history stands out. */
  readonly cause: string;
  /** Says what each step frees. */
  readonly advice: Steps<Extract<Advice, `database-full/${string}` | { key: `database-full/${string}` }>>;
  /** In the order in which they help. Deleting keys frees nothing until it is followed by the other two. */
  readonly steps: readonly ('compact' | 'defragment' | 'delete')[];
}

/** Explains a full database in sentences. `show` turns keys and sizes into text. */
export function spaceAdvice(
  usage: SpaceUsage,
  show: { readonly key: (key: Uint8Array) => string; readonly bytes: (bytes: number) => string },
): SpaceAdvice {
  const { liveBytes = 0, historyBytes = 0, prefixes = [] } = usage.total ?? {};
  const storedBytes = liveBytes + historyBytes;
  const freeBytes = usage.dbSize - usage.dbSizeInUse;
  // Pages are never quite full, so the keys stand for all pages in use.
  const shareOf = (bytes: number) => (bytes / storedBytes) * (usage.dbSizeInUse / usage.dbSize) || 0;

  const nameOf = (name: Uint8Array) =>
    show.key(name.subarray(0, nameBytesMax)) + (name.length > nameBytesMax ? '…' : '');
  const describe = ({ name, liveBytes, historyBytes }: Sizes) => {
    const history = historyBytes > 0 ? ` and ${show.bytes(historyBytes)} of history` : '';
    return `${name.length > 0 ? nameOf(name) : 'keys without a prefix'} (${show.bytes(liveBytes)} live${history})`;
  };
  const named = prefixes.length > 0 || usage.total === undefined ? prefixes.slice(0, prefixesNamed) : [usage.total];
  const causes = storedBytes > 0 ? [`Most space is taken by ${named.map(describe).join(', ')}.`] : [];
  const [rewritten] = usage.rewrittenKeys;
  if (rewritten !== undefined && shareOf(rewritten.historyBytes) >= shareWorthwhile) {
    causes.push(`The key ${nameOf(rewritten.name)} alone has ${show.bytes(rewritten.historyBytes)} of history.`);
  }

  const cause = causes.join(' ');
  const isLive = shareOf(liveBytes) > liveShareMax;
  const [more, deletion] = isLive ? ([['database-full/delete-too'], ['delete']] as const) : [[], []];
  if (shareOf(historyBytes) >= shareWorthwhile) {
    const [history, total] = [show.bytes(historyBytes), show.bytes(freeBytes + historyBytes)];
    const advice: SpaceAdvice['advice'] = [{ key: 'database-full/compact', history, total }, ...more];
    return { cause, advice, steps: ['compact', 'defragment', ...deletion] };
  }
  if (freeBytes > usage.dbSize * shareWorthwhile) {
    const free = show.bytes(freeBytes);
    const advice: SpaceAdvice['advice'] = [
      { key: 'database-full/defragment', free },
      'database-full/no-history',
      ...more,
    ];
    return { cause, advice, steps: ['defragment', ...deletion] };
  }
  return { cause, advice: ['database-full/live', 'database-full/delete'], steps: ['delete'] };
}
