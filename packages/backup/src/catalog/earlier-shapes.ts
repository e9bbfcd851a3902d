// Programs make values of these types themselves, so whatever format 2 has added is optional in them.

import type * as listed from './catalog.ts';
import type { BaseBackup, UnusableObject as ListedUnusable } from './listed-bases.ts';
import { baseFactsOfFormat1, type ChangesRange, type SegmentFacts, segmentFactsOfFormat1 } from './names.ts';

/** A segment: an object with changes. */
export interface Changes extends ChangesRange, Partial<Omit<SegmentFacts, keyof ChangesRange>> {
  readonly name: string;
  readonly sizeBytes: number;
}

type ReleasedField = 'parts' | 'revision' | 'atMs' | 'sizeBytes';

/** A base backup: a copy of the whole database, of which all parts are there. */
export interface Copy extends Pick<BaseBackup, ReleasedField>, Partial<Omit<BaseBackup, ReleasedField>> {}

/** The backups in one timeline. `readCatalogs` returns them with every field, as `ListedCatalog`. */
export interface Catalog
  extends Pick<listed.Catalog, 'history' | 'checks'>,
    Partial<Pick<listed.Catalog, 'damaged' | 'notes'>> {
  /** Oldest first. */
  readonly copies: readonly Copy[];
  /** In the order of their first revisions. They may overlap. */
  readonly changes: readonly Changes[];
  /** Parts of base backups that are still being written, or never were finished. */
  readonly unfinished: readonly (Pick<ListedUnusable, 'name' | 'atMs'> & Partial<ListedUnusable>)[];
}

/** Adds what is missing, as a listing of format 1 does. */
export function completed({ copies, changes }: Catalog): Pick<listed.Catalog, 'copies' | 'changes'> {
  // A listing may have millions of segments, which need no copy.
  const isListed = (segment: Changes): segment is listed.Segment => segment.start !== undefined;
  return {
    copies: copies.map((base) => ({ ...baseFactsOfFormat1(base.revision, base.atMs), rawBytes: 0, ...base })),
    changes: changes.map((each) => (isListed(each) ? each : { ...segmentFactsOfFormat1(each, ''), ...each })),
  };
}
