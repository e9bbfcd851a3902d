import type { StoredObject } from '../target/backup-target.ts';
import type { BaseFacts, ParsedName } from './names.ts';
import { comparePositions, type Position } from './position.ts';

/** A base backup: a copy of the whole database, of which all parts are there. */
export interface BaseBackup extends BaseFacts {
  /** The names of its parts, in order. */
  readonly parts: readonly string[];
  /** The revision that it contains. */
  readonly revision: number;
  /** When it was begun. */
  readonly atMs: number;
  readonly sizeBytes: number;
  readonly rawBytes: number;
  /** Whether no majority of the members has confirmed its keys. */
  readonly isUnconfirmed?: boolean;
  /** If they have confirmed only a later revision, that one. A wrong value may have been overwritten by then. */
  readonly confirmedFrom?: number;
}

export function isUnconfirmedAt(
  { isUnconfirmed = false, confirmedFrom = 0 }: BaseBackup,
  { revision }: Position,
): boolean {
  return isUnconfirmed || revision < confirmedFrom;
}

/** An object that no restore can use. */
export interface UnusableObject extends StoredObject {
  readonly atMs: number;
  readonly runMs: number;
  /** The position that it was meant to reach. */
  readonly end: Position;
}

type Part = Extract<ParsedName, { is: 'part' }> & { readonly object: StoredObject };

/** Puts the base backups of a timeline together from a listing of their parts. A month may have half a million. */
export class ListedBases {
  readonly #whole = new Set<BaseBackup>();
  /** The parts of the others, by folder. */
  readonly #open = new Map<string, Part[]>();
  readonly #damaged: UnusableObject[] = [];
  readonly #isIntact: (name: string) => boolean;

  constructor(isIntact: (name: string) => boolean) {
    this.#isIntact = isIntact;
  }

  /** Oldest first. */
  get complete(): BaseBackup[] {
    return [...this.#whole].sort((a, b) => comparePositions(a.position, b.position) || a.runMs - b.runMs);
  }

  get unusable(): { readonly unfinished: UnusableObject[]; readonly damaged: UnusableObject[] } {
    const [unfinished, damaged]: [UnusableObject[], UnusableObject[]] = [[], [...this.#damaged]];
    for (const parts of this.#open.values()) {
      const kind = parts.some(({ isLast }) => isLast) ? damaged : unfinished;
      for (const { object, facts } of parts) kind.push(unusable(object, facts));
    }
    return { unfinished, damaged };
  }

  add(part: Part): void {
    const parts = this.#open.get(part.folder) ?? [];
    parts.push(part);
    this.#open.set(part.folder, parts);
    const isComplete = parts.find(({ isLast }) => isLast)?.number === parts.length - 1;
    if (!isComplete || !parts.every(({ object }) => this.#isIntact(object.name))) return;
    this.#open.delete(part.folder);
    this.#whole.add(baseOf(part.facts, parts));
  }

  /** Sorts out those that notes have declared damaged since. Calls `afterNames` with the number of names hashed. */
  async checkAgain(afterNames: (count: number) => Promise<void>): Promise<void> {
    for (const base of this.#whole) {
      const { parts, sizeBytes } = base;
      if (!parts.every(this.#isIntact)) {
        this.#whole.delete(base);
        for (const name of parts) this.#damaged.push(unusable({ name, sizeBytes: sizeBytes / parts.length }, base));
      }
      await afterNames(parts.length);
    }
  }
}

function unusable(object: StoredObject, { atMs, runMs, position }: BaseFacts): UnusableObject {
  return { ...object, atMs, runMs, end: position };
}

function baseOf(facts: BaseFacts, parts: readonly Part[]): BaseBackup {
  const names = parts.map(({ object }) => object.name).sort();
  const folderLength = (names[0] ?? '').lastIndexOf('/') + 1;
  const packed = [names[0]?.slice(0, folderLength), ...names.map((name) => name.slice(folderLength))].join(' ');
  const sizeBytes = parts.reduce((sum, { object }) => sum + object.sizeBytes, 0);
  const rawBytes = parts.reduce((sum, part) => sum + part.rawBytes, 0);
  return withParts({ ...facts, revision: facts.position.revision, sizeBytes, rawBytes }, packed);
}

/** The folder and the names in it are one string, which takes 25 bytes for each part. */
function withParts(base: Omit<BaseBackup, 'parts'>, packed: string): BaseBackup {
  return {
    ...base,
    get parts() {
      const [folder, ...names] = packed.split(' ');
      return names.map((name) => `${folder}${name}`);
    },
  };
}
