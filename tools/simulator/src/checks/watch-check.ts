import type { StateModel } from '../model/state-model.ts';
import type { AgreedHistory, KeyChange } from './agreed-history.ts';
import { Violation } from './violation.ts';

/** An event as a watcher received it. */
export interface HeardEvent {
  readonly key: string;
  readonly value: string;
  readonly isDelete: boolean;
  readonly revision: number;
  readonly previous: { readonly value: string; readonly modRevision: number } | undefined;
}

/** The range and events that a watcher asks for. */
export interface WatchedRange {
  readonly start: string;
  /** Empty for a single key. A zero byte for everything from `start` on. */
  readonly end: string;
  readonly withPrevious: boolean;
  readonly without: 'puts' | 'deletes' | 'nothing';
}

/**
 * Checks what etcd guarantees to a watcher, across all streams it uses. It gets every event of its range in the order
 * of revisions (ordered, reliable), and none twice (unique). Events of the same revision come together (atomic). A new
 * stream continues where the last one ended (resumable). Previous values are right, and so are progress notifications
 * (bookmarkable). Throws a Violation.
 */
export class WatchCheck {
  readonly start: string;
  /** Empty for a single key. A zero byte for everything from `start` on. */
  readonly end: string;
  readonly withPrevious: boolean;
  /** The kind of events that it filters out. */
  readonly without: 'puts' | 'deletes' | 'nothing';
  readonly #history: AgreedHistory;
  readonly #model: StateModel;
  readonly #who: string;
  #next = 1;
  /** The revision of the last event that came with its previous value. */
  #revisionWithPrevious = 0;

  constructor({ history, model }: { history: AgreedHistory; model: StateModel }, who: string, range: WatchedRange) {
    this.#history = history;
    this.#model = model;
    this.#who = who;
    this.start = range.start;
    this.end = range.end;
    this.withPrevious = range.withPrevious;
    this.without = range.without;
  }

  /** The first revision it has not received yet. A new stream starts here. */
  get nextRevision(): number {
    return this.#next;
  }

  heard(headerRevision: number, events: readonly HeardEvent[]): void {
    const last = events.at(-1)?.revision ?? 0;
    if (headerRevision < last)
      this.#fail('watch: header', `the header says ${headerRevision}, the last event is of ${last}`);
    const expected = this.#expected(last);
    for (const [at, event] of events.entries()) this.#compare(event, expected[at]);
    if (events.length < expected.length) {
      this.#fail(
        'watch: reliable and atomic',
        `${expected.length - events.length} events up to revision ${last} are missing`,
      );
    }
    this.#next = Math.max(this.#next, last + 1);
  }

  /** The member reports that everything up to a revision was delivered. */
  progress(revision: number): void {
    if (this.#expected(revision).length > 0) {
      this.#fail('watch: bookmarkable', `progress says ${revision}, heard was everything before ${this.#next}`);
    }
    // A watch that starts at a future revision has nothing to receive before that.
    if (revision < this.#next - 1) {
      this.#fail('watch: progress never goes back', `progress says ${revision}, it is at ${this.#next}`);
    }
    this.#next = Math.max(this.#next, revision + 1);
  }

  /**
   * The watcher asked for future events only, from a member at this revision. It misses any earlier events it has not
   * received yet. If the member is behind, the watcher hears revisions again, which may have been compacted by then.
   */
  startsAnew(memberRevision: number): void {
    this.#next = memberRevision + 1;
    this.#revisionWithPrevious = 0;
  }

  /** History before a revision is compacted, so the watcher may miss those events. */
  compacted(revision: number): void {
    if (revision <= this.#next) this.#fail('watch: reliable', `told of compaction ${revision} while at ${this.#next}`);
    this.#next = Math.max(this.#next, revision);
  }

  hasHeard(revision: number): boolean {
    return this.#expected(revision).length === 0;
  }

  #expected(until: number): KeyChange[] {
    const changes: KeyChange[] = [];
    for (let revision = Math.max(this.#next, this.#history.firstRevision); revision <= until; revision++) {
      for (const change of this.#history.at(revision)?.changes ?? [])
        if (this.#covers(change.key) && !this.#isFiltered(change)) changes.push(change);
    }
    return changes;
  }

  #compare(event: HeardEvent, expected: KeyChange | undefined): void {
    const isSame =
      expected !== undefined &&
      event.key === expected.key &&
      event.revision === expected.modRevision &&
      event.isDelete === expected.isDelete &&
      event.value === expected.value;
    if (!isSame) {
      const described =
        expected && `${expected.isDelete ? '-' : '+'}${expected.key}=${expected.value} @${expected.modRevision}`;
      this.#fail(
        'watch: ordered and unique',
        `heard ${JSON.stringify(event)} in place of ${described}, next is ${this.#next}`,
      );
    }
    const before = this.#history.keyAt(event.key, event.revision - 1);
    const { previous } = event;
    if (!this.withPrevious && previous) this.#fail('watch: previous value', 'one came that nobody asked for');
    if (!previous) {
      // A watcher is cancelled before a compacted revision, and a compaction waits for the events that are being read.
      // So only the revision of a compaction itself may lack its previous values, and only from its first event on.
      const mayLack = () => event.revision !== this.#revisionWithPrevious && this.#model.wasCompactedAt(event.revision);
      const isNeeded = this.withPrevious && before && !mayLack();
      if (isNeeded) this.#fail('watch: previous value', `${JSON.stringify(event)} came without ${before.value}`);
      return;
    }
    this.#revisionWithPrevious = event.revision;
    if (previous.value !== before?.value || previous.modRevision !== before.modRevision) {
      this.#fail(
        'watch: previous value',
        `${JSON.stringify(event)}: it was ${before?.value} of ${before?.modRevision}`,
      );
    }
  }

  #isFiltered({ isDelete }: KeyChange): boolean {
    return isDelete ? this.without === 'deletes' : this.without === 'puts';
  }

  #covers(key: string): boolean {
    if (this.end === '') return key === this.start;
    if (key < this.start) return false;
    return this.end === '\0' || key < this.end;
  }

  #fail(promise: string, detail: string): never {
    throw new Violation(promise, `${this.#who}: ${detail}`);
  }
}
