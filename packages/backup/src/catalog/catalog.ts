import { type Clock, knob } from '@quorate/ports';
import { type BackupTarget, pagesOf, type StoredObject } from '../target/backup-target.ts';
import { type BaseBackup, ListedBases, type UnusableObject } from './listed-bases.ts';
import {
  type BaseFacts,
  type ChangesRange,
  damageNoteName,
  isFormat1,
  numberOf,
  type ParsedName,
  parseName,
  type SegmentFacts,
  suspectNoteName,
  type Timeline,
  type TimelineFolder,
  tagDigits,
  unconfirmedNoteName,
  unsharedNoteName,
  writerOfBase,
} from './names.ts';
import { comparePositions, isBefore, laterOf, type Position } from './position.ts';

/** Names that are read in one turn, which takes a few milliseconds. */
const namesPerTurn = knob('catalogNamesPerTurn', 1000, 2);

/** A segment: an object with changes. */
export interface Segment extends ChangesRange, SegmentFacts {
  readonly name: string;
  readonly sizeBytes: number;
}

/** Says that a revision was restored and equal to the cluster's. */
export interface Check {
  readonly name: string;
  readonly revision: number;
  readonly atMs: number;
}

/** Segments that only recovery points before a base backup need, and not before the previous one. */
export interface FoldedSegments {
  readonly base: BaseBackup;
  count: number;
  sizeBytes: number;
  readonly writers: Set<string>;
}

/** The backups in one timeline. */
export interface Catalog {
  /** The timeline. This field and the next two keep their released names. */
  readonly timeline: Timeline;
  /** The base backups, oldest first. */
  readonly copies: readonly BaseBackup[];
  /** The segments, in the order of their first revisions. They may overlap. */
  readonly changes: readonly Segment[];
  /** Oldest first. */
  readonly checks: readonly Check[];
  /** Parts of base backups that are still being written, or never were finished. */
  readonly unfinished: readonly UnusableObject[];
  /** Segments and whole base backups that have the wrong size, lack a part, or are known to be unreadable. */
  readonly damaged: readonly UnusableObject[];
  /** The names of notes about damage, members and unconfirmed base backups, and of requests. */
  readonly notes: readonly string[];
  /** In an outline, the segments that `changes` leaves out. */
  readonly folded?: readonly FoldedSegments[];
}

/**
 * Lists a target's backups, the newest timeline of each cluster first; of one cluster or of all. With a clock, other
 * work goes on while a long listing is read.
 */
export function readCatalogs(
  target: BackupTarget,
  clusterId?: string,
  clock?: Pick<Clock, 'nextTurn'>,
): Promise<readonly Catalog[]> {
  return readCatalogsWith({}, target, clusterId, clock);
}

/**
 * The same for a member, whose memory must not grow with the target. Segments are only counted if neither of a
 * timeline's last two base backups needs them, so an outline shows only the newest recovery points.
 */
export function readOutlines(
  target: BackupTarget,
  clusterId: string | undefined,
  clock: Pick<Clock, 'nextTurn'>,
  signal?: AbortSignal,
): Promise<readonly Catalog[]> {
  return readCatalogsWith({ isOutline: true, signal }, target, clusterId, clock);
}

export interface ListingOptions {
  /** Objects that the reader has found to be damaged. */
  readonly damaged?: ReadonlySet<string>;
  readonly isOutline?: boolean | undefined;
  /** An outline shows this position too. */
  readonly needed?: Position | undefined;
  readonly signal?: AbortSignal | undefined;
}

export async function readCatalogsWith(
  options: ListingOptions,
  target: BackupTarget,
  clusterId: string | undefined,
  clock: Pick<Clock, 'nextTurn'> | undefined,
): Promise<readonly Catalog[]> {
  const collected = new Map<string, CatalogBuilder>();
  let count = 0;
  const afterNames = async (names: number): Promise<void> => {
    options.signal?.throwIfAborted();
    count += names;
    if (clock === undefined || count < namesPerTurn.max) return;
    count = 0;
    await new Promise<void>((next) => clock.nextTurn(next));
  };
  for await (const page of pagesOf(target, clusterId === undefined ? '' : `${clusterId}/`)) {
    await afterNames(page.length);
    for (const object of page) {
      const name = parseName(object.name);
      if (name === undefined) continue;
      const id = `${name.timeline.clusterId}/${name.timeline.id}`;
      const builder = collected.get(id) ?? new CatalogBuilder(name.timeline, options);
      collected.set(id, builder);
      if (name.is === 'segment' && builder.hasNewDamageNotes) await builder.applyDamageNotes(afterNames);
      builder.add(name, object);
    }
  }
  for (const builder of collected.values()) if (builder.hasNewDamageNotes) await builder.applyDamageNotes(afterNames);
  return [...collected.values()].map((builder) => builder.build()).sort(newestFirst);
}

export function newestFirst({ timeline: a }: Catalog, { timeline: b }: Catalog): number {
  return numberOf(b) - numberOf(a) || b.begunMs - a.begunMs;
}

/** The newest thing that a timeline has heard of, whether it can be restored or not. */
export function newestKnown({ timeline, changes, copies, damaged }: Catalog): Omit<UnusableObject, keyof StoredObject> {
  let [end, runMs, atMs] = [{ revision: 0, step: 0 }, 0, timeline.begunMs];
  const note = (position: Position, itsRunMs: number, itsMs: number): void => {
    end = laterOf(end, position);
    if (itsRunMs >= runMs) [runMs, atMs] = [itsRunMs, itsMs];
  };
  for (const segment of changes) note(segment.end, segment.runMs, segment.toMs);
  for (const base of copies) note(base.position, base.runMs, base.atMs);
  for (const object of damaged) note(object.end, object.runMs, object.atMs);
  return { end, runMs, atMs };
}

/** For how long writers have run so far. */
export function newestRunMs(catalogs: readonly Catalog[]): number {
  return catalogs.reduce((ms, each) => (isFormat1(each.timeline) ? ms : Math.max(ms, newestKnown(each).runMs)), 0);
}

/** The timelines of each cluster id. */
export function byCluster(catalogs: readonly Catalog[]): readonly (readonly Catalog[])[] {
  return [...Map.groupBy(catalogs, ({ timeline }) => timeline.clusterId).values()];
}

/** The stored size of everything in a timeline, in bytes. */
export function sizeOf({ copies, changes, unfinished, damaged, folded = [] }: Catalog): number {
  return [copies, changes, unfinished, damaged, folded].flat().reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}

export function segmentCountOf(catalogs: readonly Catalog[]): number {
  const foldedCount = catalogs.flatMap(({ folded = [] }) => folded).reduce((sum, { count }) => sum + count, 0);
  return catalogs.reduce((sum, { changes }) => sum + changes.length, foldedCount);
}

export function writersOf({ copies, changes, folded = [] }: Catalog): ReadonlySet<string> {
  const ofFolded = folded.flatMap(({ writers }) => [...writers]);
  return new Set([...copies.map(writerOfBase), ...changes.map(({ writer }) => writer), ...ofFolded]);
}

/** Whether a writer's member has turned out to differ from the others. Without a writer, whether any has. */
export function isSuspect({ timeline, notes }: Pick<Catalog, 'timeline' | 'notes'>, writer = ''): boolean {
  return notes.some((name) => name.startsWith(suspectNoteName(timeline, writer.slice(0, tagDigits))));
}

/** The ids of the members that do not see this target, and continue the backups elsewhere when they lead. */
export function unsharedWith({ timeline, notes }: { timeline: TimelineFolder; notes: readonly string[] }): string[] {
  const prefix = unsharedNoteName(timeline);
  return notes.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
}

/** Whether only recovery points before a base backup need an object. */
export function precedes({ end, runMs }: Pick<Segment, 'end' | 'runMs'>, base: BaseFacts): boolean {
  return !isBefore(base.position, end) && runMs < base.runMs;
}

/** The index of the first of `count` items that meets a condition, which all later ones meet too; else `count`. */
export function firstIndex(count: number, holds: (index: number) => boolean): number {
  let [low, high] = [0, count];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Sorts the objects of one timeline. */
class CatalogBuilder {
  hasNewDamageNotes = false;
  readonly #timeline: Timeline;
  readonly #options: ListingOptions;
  readonly #segments: Segment[] = [];
  readonly #truncated = new Set<string>();
  readonly #bases = new ListedBases((name) => this.#isIntact(name));
  readonly #checks: Check[] = [];
  readonly #notes = new Set<string>();
  #hasDamageNotes = false;
  /** One for each base backup but the newest, from the first segment on. */
  #folded: FoldedSegments[] | undefined;
  /** The newest segment so far. It is never folded, because it shows the next writer whose timeline this is. */
  #newest: Segment | undefined;

  constructor(timeline: Timeline, options: ListingOptions) {
    this.#timeline = timeline;
    this.#options = options;
  }

  add(parsed: ParsedName, object: StoredObject): void {
    if ('sizeBytes' in parsed && (parsed.sizeBytes ?? object.sizeBytes) !== object.sizeBytes)
      this.#truncated.add(object.name);
    // There may be millions, so each is one object.
    if (parsed.is === 'segment') this.#addSegment(Object.assign(parsed.facts, object));
    else if (parsed.is === 'part') this.#bases.add({ ...parsed, object });
    else if (parsed.is === 'check')
      this.#checks.push({ name: object.name, revision: parsed.revision, atMs: parsed.atMs });
    else {
      this.#notes.add(object.name);
      if (object.name.includes('/damaged-')) [this.#hasDamageNotes, this.hasNewDamageNotes] = [true, true];
    }
  }

  applyDamageNotes(afterNames: (count: number) => Promise<void>): Promise<void> {
    this.hasNewDamageNotes = false;
    return this.#bases.checkAgain(afterNames);
  }

  build(): Catalog {
    const changes: Segment[] = [];
    const { unfinished, damaged } = this.#bases.unusable;
    for (const segment of this.#newest === undefined ? this.#segments : [...this.#segments, this.#newest]) {
      const { name, sizeBytes, toMs, runMs, end } = segment;
      if (this.#isIntact(name)) changes.push(segment);
      else damaged.push({ name, sizeBytes, atMs: toMs, runMs, end });
    }
    const bases = this.#bases.complete;
    const unconfirmed = [...this.#notes].filter((name) => name.includes('/unconfirmed-'));
    for (const base of unconfirmed.length > 0 ? bases : []) {
      const note = unconfirmedNoteName(this.#timeline, base.runMs, writerOfBase(base));
      const later = unconfirmed.find((name) => name.startsWith(note));
      if (this.#notes.has(note)) Object.assign(base, { isUnconfirmed: true });
      else if (later) Object.assign(base, { confirmedFrom: Number(later.slice(note.length)) });
    }
    return {
      timeline: this.#timeline,
      copies: bases,
      changes: changes.sort((a, b) => comparePositions(a.start, b.start) || a.runMs - b.runMs),
      checks: this.#checks.sort((a, b) => a.atMs - b.atMs),
      unfinished,
      damaged,
      notes: [...this.#notes],
      ...(this.#folded && { folded: this.#folded.filter(({ count }) => count > 0) }),
    };
  }

  #addSegment(added: Segment): void {
    if (!this.#options.isOutline || isFormat1(this.#timeline) || !this.#isIntact(added.name)) {
      this.#segments.push(added);
      return;
    }
    const newest = this.#newest;
    const isNewest = !newest || (comparePositions(added.start, newest.start) || added.runMs - newest.runMs) > 0;
    const segment = isNewest ? newest : added;
    if (isNewest) this.#newest = added;
    if (segment === undefined) return;
    this.#folded ??= this.#bases.complete
      .filter(({ position }) => !isBefore(this.#options.needed ?? position, position))
      .slice(0, -1)
      .map((base) => ({ base, count: 0, sizeBytes: 0, writers: new Set() }));
    const all = this.#folded;
    const folded = all[firstIndex(all.length, (index) => precedes(segment, (all[index] as FoldedSegments).base))];
    if (folded === undefined) {
      this.#segments.push(segment);
      return;
    }
    folded.count++;
    folded.sizeBytes += segment.sizeBytes;
    folded.writers.add(segment.writer);
  }

  #isIntact(name: string): boolean {
    if (this.#truncated.has(name) || this.#options.damaged?.has(name)) return false;
    return !this.#hasDamageNotes || !this.#notes.has(damageNoteName(this.#timeline, name));
  }
}
