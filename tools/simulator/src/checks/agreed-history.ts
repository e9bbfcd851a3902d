import type { Change } from '@quorate/mvcc-store';
import { KeyValue } from '@quorate/protocol';
import type { Violations } from './violation.ts';

/** The decoded change of one key within a revision. */
export interface KeyChange {
  readonly key: string;
  readonly isDelete: boolean;
  readonly value: string;
  readonly version: number;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly lease: bigint;
}

/** A revision as every member must have it. */
export interface AgreedRevision {
  readonly revision: number;
  readonly changes: readonly KeyChange[];
  /** The log entry before the one that created it. */
  readonly index: number;
  readonly term: number;
  /** The true time at which the first member applied it. It was committed by then. */
  readonly firstAppliedMs: number;
  readonly encoded: readonly Uint8Array[];
}

type EntryId = Pick<AgreedRevision, 'index' | 'term'>;

/**
 * The cluster's history, as its members apply it. The first member to apply a revision records it here. Every other
 * member must produce the same bytes, and so must a member that applies it again after a crash (state machine safety).
 */
export class AgreedHistory {
  /** The revision at which the run began, without keys. */
  readonly firstRevision: number;
  readonly #violations: Violations;
  readonly #revisions: AgreedRevision[] = [];
  readonly #byKey = new Map<string, KeyChange[]>();
  /** For each kind of request, the revisions after which one was applied. Answers may only name these. */
  readonly #effects = new Map<string, Set<number>>();

  constructor(violations: Violations, firstRevision: number) {
    this.firstRevision = firstRevision;
    this.#violations = violations;
  }

  /** The latest revision that any member has applied. */
  get lastRevision(): number {
    return this.firstRevision + this.#revisions.length;
  }

  at(revision: number): AgreedRevision | undefined {
    return this.#revisions[revision - this.firstRevision - 1];
  }

  /** All changes of a key, oldest first. */
  changesOf(key: string): readonly KeyChange[] {
    return this.#byKey.get(key) ?? [];
  }

  keys(): string[] {
    return [...this.#byKey.keys()];
  }

  /** The version of a key at a revision, or undefined if the key does not exist then. */
  keyAt(key: string, revision: number): KeyChange | undefined {
    const changes = this.changesOf(key);
    let low = 0;
    let high = changes.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((changes[middle]?.modRevision ?? 0) <= revision) low = middle + 1;
      else high = middle;
    }
    const last = changes[low - 1];
    return last === undefined || last.isDelete ? undefined : last;
  }

  /** A member applied a request, which left its store at this revision. */
  requestApplied(kind: string, revision: number): void {
    const ofKind = this.#effects.get(kind);
    if (ofKind) ofKind.add(revision);
    else this.#effects.set(kind, new Set([revision]));
  }

  /** A response said that its request took effect at a revision. Checks that a request of this kind did. */
  checkTold(kind: string, revision: number): void {
    if (this.#effects.get(kind)?.has(revision)) return;
    this.#violations.add('answers tell their own revision', `no ${kind} took effect at ${revision}`);
  }

  /** A member applied a revision. */
  applied(who: string, revision: number, changes: readonly Change[], entry: EntryId, nowMs: number): void {
    const known = this.at(revision);
    if (known === undefined) {
      this.#record(who, revision, changes, entry, nowMs);
      return;
    }
    if (known.index !== entry.index || known.term !== entry.term) {
      this.#violations.add(
        'state machine safety',
        `${who} makes revision ${revision} of entry ${entry.term}/${entry.index}, others of ${known.term}/${known.index}`,
      );
    }
    const isSame =
      changes.length === known.encoded.length &&
      changes.every(({ kv }, at) => Buffer.compare(kv, known.encoded[at] ?? new Uint8Array(0)) === 0);
    if (!isSame) {
      this.#violations.add(
        'state machine safety',
        `${who} has at revision ${revision} ${describe(changes.map(decode))}, others have ${describe(known.changes)}`,
      );
    }
  }

  #record(who: string, revision: number, changes: readonly Change[], entry: EntryId, nowMs: number): void {
    if (revision !== this.lastRevision + 1) {
      this.#violations.add('revisions', `${who} applies ${revision} when the newest of all is ${this.lastRevision}`);
      return;
    }
    const before = this.at(revision - 1);
    if (before && (before.index >= entry.index || before.term > entry.term)) {
      this.#violations.add('revisions', `${who} makes revision ${revision} of an entry before that of ${revision - 1}`);
    }
    const decoded = changes.map(decode);
    const encoded = changes.map(({ kv }) => kv.slice());
    this.#revisions.push({
      revision,
      changes: decoded,
      encoded,
      index: entry.index,
      term: entry.term,
      firstAppliedMs: nowMs,
    });
    for (const change of decoded) {
      const ofKey = this.#byKey.get(change.key);
      if (ofKey) ofKey.push(change);
      else this.#byKey.set(change.key, [change]);
    }
  }
}

function decode({ key, isDelete, kv }: Change): KeyChange {
  const { value, version, createRevision, modRevision, lease } = KeyValue.decode(kv);
  return { key, isDelete, value: Buffer.from(value).toString(), version, createRevision, modRevision, lease };
}

export function describe(changes: readonly KeyChange[]): string {
  return changes.map(({ key, isDelete, value }) => (isDelete ? `-${key}` : `+${key}=${value}`)).join(' ');
}
