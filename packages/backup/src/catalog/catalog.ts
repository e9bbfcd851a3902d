import type { Clock } from '@quorate/ports';
import type { BackupTarget, StoredObject } from '../target/backup-target.ts';
import {
  type BaseFacts,
  type ChangesRange,
  damageNoteName,
  type History,
  numberOf,
  type ParsedName,
  parseName,
  type SegmentFacts,
} from './names.ts';
import { comparePositions, laterOf, type Position } from './position.ts';

/** Names that are read in one turn, which takes a few milliseconds. */
const namesPerTurn = 1000;

/** A segment: an object with changes. */
export interface Changes extends ChangesRange, SegmentFacts {
  readonly name: string;
  readonly sizeBytes: number;
}

/** A base backup: a copy of the whole database, of which all parts are there. */
export interface Copy extends BaseFacts {
  /** The names of its parts, in order. */
  readonly parts: readonly string[];
  /** The revision that it contains. */
  readonly revision: number;
  /** When it was begun. */
  readonly atMs: number;
  readonly sizeBytes: number;
  readonly rawBytes: number;
}

/** Says that a revision was restored and equal to the cluster's. */
export interface Check {
  readonly name: string;
  readonly revision: number;
  readonly atMs: number;
}

/** An object that no restore can use. */
export interface UnusableObject extends StoredObject {
  readonly atMs: number;
  readonly runMs: number;
  /** The position that it was meant to reach. */
  readonly end: Position;
}

/** The backups in one timeline. */
export interface Catalog {
  readonly history: History;
  /** Oldest first. */
  readonly copies: readonly Copy[];
  /** In the order of their first revisions. They may overlap. */
  readonly changes: readonly Changes[];
  /** Oldest first. */
  readonly checks: readonly Check[];
  /** Parts of base backups that are still being written, or never were finished. */
  readonly unfinished: readonly UnusableObject[];
  /** Segments and whole base backups that have the wrong size, lack a part, or are known to be unreadable. */
  readonly damaged: readonly UnusableObject[];
  /** The names of notes about damage, and of requests for a base backup. */
  readonly notes: readonly string[];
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
  return readCatalogsWithout(new Set(), target, clusterId, clock);
}

/** The same for a reader that has found objects to be damaged. */
export async function readCatalogsWithout(
  damaged: ReadonlySet<string>,
  target: BackupTarget,
  clusterId: string | undefined,
  clock: Pick<Clock, 'nextTurn'> | undefined,
): Promise<readonly Catalog[]> {
  const objects = await target.list(clusterId === undefined ? '' : `${clusterId}/`);
  const collected = new Map<string, CatalogBuilder>();
  for (const [index, object] of objects.entries()) {
    if (clock && index % namesPerTurn === namesPerTurn - 1) await new Promise<void>((next) => clock.nextTurn(next));
    const name = parseName(object.name);
    if (name === undefined) continue;
    const id = `${name.history.clusterId}/${name.history.id}`;
    const builder = collected.get(id) ?? new CatalogBuilder(name.history, damaged);
    collected.set(id, builder);
    builder.add(name, object);
  }
  return [...collected.values()]
    .map((builder) => builder.build())
    .sort(({ history: a }, { history: b }) => numberOf(b) - numberOf(a) || b.begunMs - a.begunMs);
}

/** The newest thing that a timeline has heard of, whether it can be restored or not. */
export function newestKnown({ history, changes, copies, damaged }: Catalog): Omit<UnusableObject, keyof StoredObject> {
  let [end, runMs, atMs] = [{ revision: 0, step: 0 }, 0, history.begunMs];
  const note = (position: Position, itsRunMs: number, itsMs: number): void => {
    end = laterOf(end, position);
    if (itsRunMs >= runMs) [runMs, atMs] = [itsRunMs, itsMs];
  };
  for (const segment of changes) note(segment.end, segment.runMs, segment.toMs);
  for (const copy of copies) note(copy.position, copy.runMs, copy.atMs);
  for (const object of damaged) note(object.end, object.runMs, object.atMs);
  return { end, runMs, atMs };
}

/** The stored size of everything in a timeline, in bytes. */
export function sizeOf({ copies, changes, unfinished, damaged }: Catalog): number {
  return [copies, changes, unfinished, damaged].flat().reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}

type Listed<Kind> = Extract<ParsedName, { is: Kind }> & { readonly object: StoredObject };

/** Sorts the objects of one timeline. */
class CatalogBuilder {
  readonly #history: History;
  readonly #damagedNames: ReadonlySet<string>;
  readonly #segments: Changes[] = [];
  readonly #truncated = new Set<string>();
  readonly #bases = new Map<string, Listed<'part'>[]>();
  readonly #checks: Check[] = [];
  readonly #notes = new Set<string>();

  constructor(history: History, damagedNames: ReadonlySet<string>) {
    this.#history = history;
    this.#damagedNames = damagedNames;
  }

  add(parsed: ParsedName, object: StoredObject): void {
    if ('sizeBytes' in parsed && (parsed.sizeBytes ?? object.sizeBytes) !== object.sizeBytes)
      this.#truncated.add(object.name);
    // There may be millions, so each is one object.
    if (parsed.is === 'segment') this.#segments.push(Object.assign(parsed.facts, object));
    else if (parsed.is === 'note') this.#notes.add(object.name);
    else if (parsed.is === 'check')
      this.#checks.push({ name: object.name, revision: parsed.revision, atMs: parsed.atMs });
    else {
      const parts = this.#bases.get(parsed.folder) ?? [];
      parts.push({ ...parsed, object });
      this.#bases.set(parsed.folder, parts);
    }
  }

  build(): Catalog {
    const [changes, copies]: [Changes[], Copy[]] = [[], []];
    const [unfinished, damaged]: [UnusableObject[], UnusableObject[]] = [[], []];
    for (const segment of this.#segments) {
      const { name, sizeBytes, toMs, runMs, end } = segment;
      if (this.#isIntact(name)) changes.push(segment);
      else damaged.push({ name, sizeBytes, atMs: toMs, runMs, end });
    }
    for (const parts of this.#bases.values()) {
      const last = parts.find(({ isLast }) => isLast);
      if (last?.number === parts.length - 1 && parts.every(({ object }) => this.#isIntact(object.name))) {
        copies.push(copyOf(last.facts, parts));
        continue;
      }
      for (const { object, facts } of parts) {
        (last ? damaged : unfinished).push({ ...object, atMs: facts.atMs, runMs: facts.runMs, end: facts.position });
      }
    }
    return {
      history: this.#history,
      copies: copies.sort((a, b) => comparePositions(a.position, b.position) || a.runMs - b.runMs),
      changes: changes.sort((a, b) => comparePositions(a.start, b.start) || a.runMs - b.runMs),
      checks: this.#checks.sort((a, b) => a.atMs - b.atMs),
      unfinished,
      damaged,
      notes: [...this.#notes],
    };
  }

  #isIntact(name: string): boolean {
    if (this.#truncated.has(name) || this.#damagedNames.has(name)) return false;
    return this.#notes.size === 0 || !this.#notes.has(damageNoteName(this.#history, name));
  }
}

function copyOf(facts: BaseFacts, parts: readonly Listed<'part'>[]): Copy {
  return {
    ...facts,
    parts: parts.map(({ object }) => object.name).sort(),
    revision: facts.position.revision,
    sizeBytes: parts.reduce((sum, { object }) => sum + object.sizeBytes, 0),
    rawBytes: parts.reduce((sum, { rawBytes }) => sum + rawBytes, 0),
  };
}
