import { endOfKeys } from '@quorate/bbolt/pages';
import { mainOf, subOf } from '@quorate/protocol/conventions';
import { compareText, greater, type KeyRange, KeyRanges } from './key-ranges.ts';
import { bytesOf, type FoundRecord, type History, positionOf } from './read-history.ts';
import type { SalvageFinding, SalvageReport } from './salvage-report.ts';

// A cluster writes each record once, under a position of its own, and only a compaction removes it. So a record from
// any file is true. What has to be worked out is whether a key's newest record that was found is its last: a later one
// may be on pages that are damaged in all files, or be a deletion that the only intact copy has compacted away.

export interface MergedHistory
  extends Pick<SalvageReport, 'revision' | 'compactRevision' | 'unreadableRevisions' | 'isComplete'> {
  /** The records to write, in order. */
  readonly records: readonly FoundRecord[];
  /** The newest record with a value, for each key that exists. */
  readonly live: readonly FoundRecord[];
  /** By key. */
  readonly states: ReadonlyMap<string, SalvageFinding['state']>;
  /** Whether anything was taken from a damaged page. */
  readonly usesRemains: boolean;
}

interface KeyHistory {
  /** Its newest record, which may be in a damaged leaf only. */
  readonly newest: FoundRecord;
  /** Its newest record that is intact. */
  readonly intact: FoundRecord | undefined;
  /** The commits that have `newest`. */
  readonly holders: readonly History[];
}

/** The records at each position, of all files. `records` must be in order. */
export function* byPosition(records: readonly FoundRecord[]): Generator<[FoundRecord, ...FoundRecord[]]> {
  for (let from = 0, to = 1; from < records.length; from = to++) {
    while (records[to]?.position === records[from]?.position) to++;
    yield records.slice(from, to) as [FoundRecord];
  }
}

export function sortRecords(records: FoundRecord[]): void {
  records.sort((left, right) => compareText(left.position, right.position));
}

/** The position after the newest revision of all; `endOfKeys` if a commit may reach further than can be seen. */
export function endOf(histories: readonly History[]): string {
  const ended = histories.filter(({ end }) => end !== undefined);
  const isKnown = ended.length > 0 && histories.every((history) => ended.some(({ index }) => index >= history.index));
  return isKnown ? ended.map(({ end = '' }) => end).reduce(greater) : endOfKeys;
}

/** The positions below `end` for which no commit has an intact leaf. */
export function gapsOf(histories: readonly History[], end: string): KeyRanges {
  return new KeyRanges(histories.flatMap(({ intact }) => intact.ranges)).others(end);
}

/** Works out the keys at the position `end` from the records of all files, which must be in order. */
export function mergeHistories(
  histories: readonly History[],
  records: readonly FoundRecord[],
  end: string,
): MergedHistory {
  const merge = new Merge(histories, gapsOf(histories, end));
  for (const found of byPosition(records)) if (found[0].position < end) merge.add(found);
  return merge.finish(end);
}

class Merge {
  readonly #histories: readonly History[];
  readonly #gaps: KeyRanges;
  readonly #compacted: number;
  readonly #keys = new Map<string, KeyHistory>();
  /** The intact records so far, without those that the latest compaction removes. */
  readonly #kept: FoundRecord[] = [];
  readonly #removed = new Set<FoundRecord>();
  /** For each commit: where its damaged leaves still tell which keys were written. */
  readonly #named: Map<History, KeyRange[]>;
  #revision = 1;
  #lacksValues = false;
  /** How many stray leaves reach over the current position, and how far a damaged leaf has no other record. */
  #straysOver = 0;
  #emptyUntil = '';

  constructor(histories: readonly History[], gaps: KeyRanges) {
    this.#histories = histories;
    this.#gaps = gaps;
    this.#compacted = Math.max(0, ...histories.map(({ scheduled }) => scheduled));
    this.#named = new Map(histories.map((history) => [history, []]));
  }

  /** Takes all that was found at the next position. */
  add(found: readonly [FoundRecord, ...FoundRecord[]]): void {
    const { position } = found[0];
    const [intact, damaged, strays] = (['intact', 'damaged', 'stray'] as const).map((kind) =>
      found.filter(({ origin }) => origin.kind === kind),
    ) as [FoundRecord[], FoundRecord[], FoundRecord[]];
    this.#straysOver += strays.filter(({ index }) => index === 0).length;
    if (intact[0] !== undefined) {
      const holders = this.#holdersOf(intact);
      const isCompacted = this.#histories.some((history) => !holders.includes(history) && history.intact.has(position));
      this.#note(intact[0], isCompacted ? 'compacted' : intact[0], holders);
    } else if (this.#gaps.has(position)) {
      this.#addInGap(damaged, strays, position);
    }
    this.#straysOver -= strays.filter(({ index, origin }) => index === origin.count - 1).length;
  }

  #addInGap(damaged: readonly FoundRecord[], strays: readonly FoundRecord[], position: string): void {
    const remains = damaged.filter((record) => this.#isPlausible(record, strays));
    const [remain] = remains;
    const [stray] = strays;
    if (remain !== undefined) {
      const agreeing = remains.filter(({ key }) => key === remain.key);
      for (const record of agreeing) {
        for (const holder of this.#holdersOf([record]))
          this.#named.get(holder)?.push({ from: position, to: record.until });
        this.#emptyUntil = greater(this.#emptyUntil, record.until);
      }
      this.#lacksValues ||= stray === undefined;
      this.#note(stray ?? remain, stray, this.#holdersOf(agreeing));
    } else if (stray !== undefined) {
      // A leaf is a stretch of the bucket. If another version of it lacks the record, a compaction has removed it.
      const isCompacted = this.#straysOver > strays.length || position < this.#emptyUntil;
      this.#note(stray, isCompacted ? 'compacted' : stray, []);
    }
  }

  /** Whether the key in a damaged record fits its history. If not, its name may be what is damaged. */
  #isPlausible(record: FoundRecord, [stray]: readonly FoundRecord[]): boolean {
    if (stray !== undefined) return stray.key === record.key;
    const before = this.#keys.get(record.key)?.newest;
    if (before !== undefined && !before.isTombstone) {
      return record.isTombstone || record.createRevision === before.createRevision;
    }
    const isSurvivor = record.origin.commits.some(({ finished }) => record.revision <= finished);
    return !record.isTombstone && (record.createRevision === record.revision || isSurvivor);
  }

  #holdersOf(records: readonly FoundRecord[]): History[] {
    return this.#histories.filter(({ root }) =>
      records.some(({ origin }) => origin.commits.some((each) => each.root === root)),
    );
  }

  /** `intact` is the record if its value is known. A compacted one shows that all before it are gone too. */
  #note(newest: FoundRecord, intact: FoundRecord | 'compacted' | undefined, holders: readonly History[]): void {
    const { key, revision, isTombstone } = newest;
    const before = this.#keys.get(key)?.intact;
    this.#revision = revision;
    const isReplaced =
      revision <= this.#compacted || (!isTombstone && newest.createRevision !== before?.createRevision);
    if (before && !before.isTombstone && before.revision <= this.#compacted && isReplaced) this.#removed.add(before);
    if (intact === 'compacted' || key === '') {
      this.#keys.delete(key);
      return;
    }
    if (intact && !(isTombstone && revision < this.#compacted)) this.#kept.push(intact);
    this.#keys.set(key, { newest, intact: intact ?? before, holders });
  }

  finish(end: string): MergedHistory {
    const named = new Map(
      [...this.#named].map(([history, ranges]) => [history, [...history.intact.ranges, ...ranges]]),
    );
    const unreadable = new KeyRanges([...named.values()].flat()).others(end).ranges;
    const uncompacted = [...named].flatMap(([{ scheduled }, ranges]) =>
      ranges.map(({ from, to }) => ({ from: greater(from, positionOf(scheduled + 1)), to })),
    );
    // From here on, a commit would show a later record of any of its keys, itself or by another.
    const sureFrom = new Map(
      [...named].map(([history, ranges]) => [
        history,
        new KeyRanges([...ranges, ...uncompacted]).others(end).ranges.at(-1)?.to ?? '',
      ]),
    );
    const isSure = ({ newest, holders }: KeyHistory) =>
      holders.some(
        (holder) => greater(newest.position, positionOf(holder.finished + 1)) >= (sureFrom.get(holder) ?? end),
      );
    const states = new Map<string, SalvageFinding['state']>();
    const live: FoundRecord[] = [];
    for (const [key, history] of this.#keys) {
      const { newest, intact } = history;
      if (intact === undefined || intact.isTombstone) {
        if (!newest.isTombstone) states.set(key, 'lost');
        continue;
      }
      live.push(intact);
      if (newest !== intact) states.set(key, 'outdated');
      else if (!isSure(history)) states.set(key, 'uncertain');
    }
    sortRecords(live);
    const unreadableRevisions = unreadable.map(revisionsOf);
    const last = end === endOfKeys ? (unreadableRevisions.at(-1)?.first ?? 1) - 1 : mainOf(bytesOf(end)) - 1;
    const revision = Math.max(this.#revision, this.#compacted, last);
    const isComplete = states.size === 0 && unreadable.length === 0 && !this.#lacksValues;
    return {
      revision,
      // A history with holes would give wrong results to watchers, and wrong versions to later puts.
      compactRevision: isComplete ? this.#compacted : revision,
      records: isComplete ? this.#kept.filter((record) => !this.#removed.has(record)) : live,
      live,
      states,
      unreadableRevisions,
      isComplete,
      usesRemains: this.#emptyUntil !== '',
    };
  }
}

function revisionsOf({ from, to }: KeyRange): SalvageReport['unreadableRevisions'][number] {
  const first = from === '' ? 2 : mainOf(bytesOf(from));
  if (to === endOfKeys) return { first, last: undefined };
  return { first, last: Math.max(first, mainOf(bytesOf(to)) - (subOf(bytesOf(to)) === 0 ? 1 : 0)) };
}
