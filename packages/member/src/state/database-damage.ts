import { DatabaseError } from '@quorate/bbolt';
import { adviceOf } from '@quorate/diagnosis/conditions';
import { StoreError } from '@quorate/mvcc-store';
import { DiskError, Listeners, type Logger, recoveryAdvice } from '@quorate/ports';
import { RequestError } from '@quorate/protocol';

/** What is wrong with a member's database. */
export interface Damage {
  /** `pages`: reading the file shows it. `content`: the pages are intact, but what they hold is wrong. */
  readonly kind: 'pages' | 'content';
  /** One line that names the place. */
  readonly problem: string;
  /** The only members that are known to have the right data, if there is a doubt. */
  readonly trustedIds?: readonly bigint[];
}

/** Remembers that the database is damaged, from the first finding until it is known to be intact again. */
export class DatabaseDamage {
  /** How often damage was reported, repetitions included. */
  reports = 0;
  readonly #logger: Logger;
  readonly #advice: string;
  readonly #listeners = new Listeners<() => void>();
  #found: Damage | undefined;

  /** `repairs`: whether the member repairs itself, so that an operator should not replace it. */
  constructor(logger: Logger, repairs = false) {
    this.#logger = logger;
    this.#advice = repairs ? '' : `; ${recoveryAdvice}`;
  }

  /** Undefined while no damage is known. */
  get found(): Damage | undefined {
    return this.#found;
  }

  /** Whether a majority of the members has other keys, users or leases. */
  get isOutvoted(): boolean {
    return (this.#found?.trustedIds?.length ?? 0) > 0;
  }

  /** Calls `listener` when the database turns out to be damaged, or worse than known, and when it is intact again. */
  onChange(listener: () => void): void {
    this.#listeners.add(listener);
  }

  report(damage: Damage): void {
    this.reports++;
    const before = this.#found;
    // Wrong content counts for more, because no scrub can show that it is gone. A majority's word counts most.
    const outvotes = !this.isOutvoted && (damage.trustedIds?.length ?? 0) > 0;
    if (!outvotes && (before?.kind === 'content' || before?.kind === damage.kind)) return;
    this.#found = damage;
    const fields = this.isOutvoted
      ? { error: damage.problem, 'what-to-do': adviceOf('database-damaged/outvoted') }
      : { error: `${damage.problem}${this.#advice}` };
    this.#logger.error('the database is damaged', fields);
    for (const listener of this.#listeners.all) listener();
  }

  clear(): void {
    if (this.#found === undefined) return;
    this.#found = undefined;
    this.#logger.info('the database is intact again');
    for (const listener of this.#listeners.all) listener();
  }

  /** Throws if a majority has other keys, so that no client may see this member's. */
  requireNotOutvoted(): void {
    if (this.isOutvoted) this.requireNone();
  }

  /** Throws if the database must not be passed on. */
  requireNone(): void {
    if (this.#found) throw new RequestError('corrupt', 'store-damaged', this.#found.problem);
  }
}

/** The damage that an error or one of its causes tells of; undefined if it is about something else. */
export function damageIn(error: unknown): Damage | undefined {
  if (!(error instanceof Error)) return undefined;
  if (error instanceof StoreError && error.code === 'corrupt') return { kind: 'content', problem: problemIn(error) };
  const isOfPages = error instanceof DatabaseError && (error.code === 'corrupt' || error.code === 'not-a-database');
  return isOfPages || isUnreadableDatabase(error)
    ? { kind: 'pages', problem: problemIn(error) }
    : damageIn(error.cause);
}

/** Another database helps against a bad sector in this one, but not against a failed write or an unreadable log. */
function isUnreadableDatabase(error: Error): boolean {
  if (!(error instanceof DiskError) || error.code !== 'io' || !error.path.endsWith('/snap/db')) return false;
  // A handle that is no longer open says nothing about the file.
  return error.message.startsWith('cannot read ') && !/it was (closed|opened)$/.test(error.message);
}

/** An error's message without the general advice. */
export function problemIn(error: unknown): string {
  return (error instanceof Error ? error.message : String(error))
    .replace(`; ${recoveryAdvice}`, '')
    .replace(`, or, ${recoveryAdvice}`, '');
}
