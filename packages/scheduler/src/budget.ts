import type { Account } from './account.ts';

/** When a budget is exceeded, accounts are dropped until this share of it is in use, so that this happens rarely. */
const shareKept = 0.75;

/** Among clients that hold about the same, such as one chunk each, those that read nothing are dropped first. */
function weightOf({ account, bytes }: { readonly account: Account; readonly bytes: number }): number {
  return account.isStalled ? 4 * bytes : bytes;
}

export interface BudgetOptions {
  /** What the bytes are, for the messages of clients that are dropped. */
  readonly what: string;
  readonly bytesMax: number;
  /** The budget that includes this one. */
  readonly parent?: Budget;
}

/**
 * Counts the bytes that clients make the process hold. When there are too many, those that hold the most are dropped.
 * Budgets form a tree, whose root is the memory for all clients.
 */
export class Budget {
  readonly what: string;
  /** If it is lowered, that takes effect when somebody holds more. */
  bytesMax: number;
  readonly #parent: Budget | undefined;
  readonly #parts: Budget[] = [];
  readonly #holdings = new Set<Holding>();
  #bytes = 0;
  #drops = 0;

  constructor({ what, bytesMax, parent }: BudgetOptions) {
    this.what = what;
    this.bytesMax = bytesMax;
    this.#parent = parent;
    if (parent) parent.#parts.push(this);
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** How often this budget, or one within it, has had to drop accounts. */
  get drops(): number {
    return this.#parts.reduce((sum, part) => sum + part.drops, this.#drops);
  }

  /** The bytes that can be added before somebody is dropped. */
  get freeBytes(): number {
    return Math.min(this.bytesMax - this.#bytes, this.#parent?.freeBytes ?? Number.POSITIVE_INFINITY);
  }

  /** Counts what an account holds, from now on. */
  holdingOf(account: Account): Holding {
    return new Holding(account, (holding, bytes) => this.#count(holding, bytes));
  }

  #count(holding: Holding, bytes: number): void {
    if (holding.bytes > 0) this.#holdings.add(holding);
    else this.#holdings.delete(holding);
    this.#add(bytes);
  }

  #add(bytes: number): void {
    this.#bytes += bytes;
    if (this.#parent) this.#parent.#add(bytes);
    if (bytes > 0 && this.#bytes > this.bytesMax) this.#dropLargest();
  }

  /** Also of the budgets within this one. */
  #allHoldings(): Holding[] {
    return [...this.#holdings, ...this.#parts.flatMap((part) => part.#allHoldings())];
  }

  #dropLargest(): void {
    this.#drops++;
    const byAccount = Map.groupBy(this.#allHoldings(), (holding) => holding.account);
    const largest = [...byAccount]
      .map(([account, holdings]) => ({ account, holdings, bytes: holdings.reduce((sum, each) => sum + each.bytes, 0) }))
      .sort((a, b) => weightOf(b) - weightOf(a));
    for (const { account, holdings, bytes } of largest) {
      if (this.#bytes <= this.bytesMax * shareKept) return;
      account.dropped = { bytes, bytesMax: this.bytesMax };
      for (const holding of holdings) holding.release();
      account.drop(this.what);
    }
  }
}

/** The bytes of one kind that an account holds. */
export class Holding {
  readonly account: Account;
  readonly #count: (holding: Holding, bytes: number) => void;
  #bytes = 0;
  #isReleased = false;

  constructor(account: Account, count: (holding: Holding, bytes: number) => void) {
    this.account = account;
    this.#count = count;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Adds bytes, or subtracts them if negative. */
  add(bytes: number): void {
    if (this.#isReleased || bytes === 0) return;
    this.#bytes += bytes;
    this.#count(this, bytes);
  }

  /** Subtracts everything, for good. */
  release(): void {
    this.add(-this.#bytes);
    this.#isReleased = true;
  }
}
